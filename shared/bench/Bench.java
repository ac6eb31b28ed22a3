///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../config/parts/Core.java
//SOURCES ../cli/*.java
// The work as a whole is to end soon, and no pause is too long. Java takes one collector only, and the user's variables may
// have named another:
//RUNTIME_OPTIONS -XX:-UseG1GC -XX:-UseSerialGC -XX:-UseShenandoahGC -XX:-UseZGC -XX:+UseParallelGC
// Nearly all of a run's objects die young, and a large young generation only adds page faults and cache misses:
//RUNTIME_OPTIONS -XX:NewRatio=15 -XX:+UseCompactObjectHeaders
// Huge pages make a large heap cheaper. Only Linux has the option, and it warns if the system has turned them off:
//RUNTIME_OPTIONS -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off
// Every stage has its own node classes, so the JIT compiler never rests. It has less to do if it inlines less:
//RUNTIME_OPTIONS -XX:FreqInlineSize=70 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=7
// Where the memory is all but full, collecting takes all the time, and a signal would wait for minutes:
//RUNTIME_OPTIONS -XX:GCHeapFreeLimit=10
// JLine controls the terminal through the foreign function API:
//RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED
//MAIN cli.Bench
//TRAINING check 1 --seeds 2

// The JBang script of the judge and its clients. Other scripts name this path. The verbs are in ../cli/Bench.java.
