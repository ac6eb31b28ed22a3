///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//DEPS tools.jackson.dataformat:jackson-dataformat-toml:3.3.0
//DEPS info.picocli:picocli:4.7.7
//DEPS me.tongfei:progressbar:0.10.2
//DEPS org.jline:jline-terminal:4.6.0
//DEPS org.jline:jline-terminal-ffm:4.6.0
//DEPS org.apache.commons:commons-compress:1.28.0
//DEPS org.webjars.npm:uplot:1.6.30
//SOURCES ../node/*.java
//SOURCES ../kv/*.java
//SOURCES ../sim/*.java
//SOURCES ../sim/*/*.java
//SOURCES **/*.java
//SOURCES ../cli/*.java
//SOURCES ../play/*.java
//SOURCES ../brokercheck/*.java
//SOURCES ../workshop/*.java
//SOURCES ../workshop/*/*.java
//SOURCES ../tools/dist/*.java
//SOURCES ../tools/gallery/*.java
//SOURCES ../tools/measure/*.java
//SOURCES ../tools/measure/*/*.java
//SOURCES ../tools/notebook/*.java
//SOURCES ../tools/score/*.java
//SOURCES ../tools/soak/*.java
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
