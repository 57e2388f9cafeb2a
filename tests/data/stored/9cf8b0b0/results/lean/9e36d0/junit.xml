<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="stale" tests="1" failures="1" errors="0">
  <testsuite name="stale, seed 3" tests="1" failures="1" errors="0" file="stale.yaml">
    <testcase classname="stale, seed 3" name="history(users) is linearizable">
      <failure message="was stale-read">client 8 read k0 = 21 (3.931337498s to 3.931737498s), although client 8 wrote k0 = 22 (3.921146753s to 3.923346753s), and client 30 wrote k0 = 21 (3.914694336s to 3.916894336s) before that
simlab replay 9e36d0 --at 3.931737498s --key k0
</failure>
      <system-out>stale.yaml:10
</system-out>
    </testcase>
  </testsuite>
</testsuites>
