// Real servers fail over, and answer, in real time.
[assembly: RealTime]
