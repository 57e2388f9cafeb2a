# A broadcast without the options that only one way of spreading accepts.
scenario: v1
name: flooding
duration: 3s
components: {news: {kind: broadcast, spread: flood}}
workload: [{name: users, kind: set, target: news, rate: 10/s}]
