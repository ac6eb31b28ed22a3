// JBang cannot expand a wildcard over HTTP, so a header names this file, which names the others.
//SOURCES Bodies.java ClassCache.java Condition.java DataDirectory.java Disk.java Dispatcher.java Driver.java
//SOURCES EmptyOptionals.java ErrorReply.java FailureReports.java FileStorage.java FinalFields.java HiddenFields.java
//SOURCES Invariants.java Json.java JsonSettings.java KernelObserver.java LineReader.java Loop.java Message.java
//SOURCES MessageTypes.java MessageWriter.java Misfit.java MonotonicClock.java Mutex.java NegativeZero.java Node.java
//SOURCES NodeContext.java Notice.java NullComponent.java ObservedMapper.java Observers.java OpenRequests.java
//SOURCES OtherThreads.java Parallel.java RealTimeLoop.java RecordCreation.java Remedies.java Request.java
//SOURCES RequestLimits.java ResettableTimer.java RoundTrips.java RpcError.java SharedEnumTexts.java
//SOURCES Decimals.java DurableFiles.java FatalError.java MinimumSize.java ServesClients.java StoredRecords.java
//SOURCES SimulatorHints.java Stdio.java Storage.java TimerPurpose.java TimerTask.java Timers.java

/**
 * The kernel, on which every solution stands. Start with {@link node.Node}.
 *
 * <h2>What a solution uses</h2>
 *
 * <ul>
 *   <li>From the first stage on: {@code Node}, {@code Request}, {@code Notice} and {@code RpcError}.
 *   <li>To coordinate tasks: {@code Parallel}, {@code Mutex} and {@code Condition}.
 *   <li>For Raft: {@code ResettableTimer}, {@code MonotonicClock}, {@code Disk}, {@code Json}, {@code Invariants},
 *       {@code SimulatorHints}, {@code FatalError} and {@code ServesClients}.
 * </ul>
 *
 * <h2>How it works, in reading order</h2>
 *
 * <ol>
 *   <li>{@code Dispatcher} passes a message to its handler, and replies with the result or with an error.
 *   <li>{@code OpenRequests} is the other side: it sends a request, and matches the reply or times out.
 *   <li>{@code Loop} runs one task at a time. Its {@code Await} is the promise, whose {@code get()} lets others run.
 *   <li>{@code Timers} runs tasks later, {@code FailureReports} logs what they throw, and {@code NodeContext} holds what
 *       these classes share.
 * </ol>
 *
 * <h2>What a driver implements or uses</h2>
 *
 * <p>A {@code Driver} connects a node to the world, with a {@code Loop}, {@code Message}, {@code Storage} and
 * {@code TimerPurpose}. The simulator has its own. That of a process is {@code Stdio}, with {@code RealTimeLoop},
 * {@code LineReader}, {@code FileStorage}, {@code DataDirectory}, {@code MinimumSize} and {@code DurableFiles}. The
 * stores compare values with {@code Decimals}, and Raft reads its files with {@code StoredRecords}.
 *
 * <h2>Machinery that you can skip</h2>
 *
 * <ul>
 *   <li>Records as messages: {@code Bodies}, {@code MessageTypes}, {@code ErrorReply} and {@code ClassCache}.
 *   <li>Jackson's configuration: {@code JsonSettings}, {@code RecordCreation}, {@code EmptyOptionals},
 *       {@code FinalFields}, {@code HiddenFields}, {@code SharedEnumTexts}, {@code NegativeZero} and
 *       {@code MessageWriter}.
 *   <li>Malformed messages: {@code Misfit}, {@code NullComponent}, {@code Remedies} and {@code RequestLimits}.
 *   <li>What the judge sees when it explains a failure: {@code KernelObserver}, {@code Observers} and
 *       {@code ObservedMapper}.
 *   <li>Timeouts and timers: {@code RoundTrips} and {@code TimerTask}.
 *   <li>Threads that a node starts itself: {@code OtherThreads}.
 * </ul>
 *
 * <p>All of it is in one folder, because a script's header names only this folder's files.
 */
package node;
