// The pages animate in real time, and the tests wait for them with a time limit.
[assembly: RealTime]
