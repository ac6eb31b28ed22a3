package bench.story.cause;

import bench.story.facts.Account;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The causes that we know how to recognise, those that ask for the most evidence first. */
public final class Diagnoses {
    private static final List<Function<Account, Optional<Diagnosis>>> ALL = List.of(
            Unanswered::of, // no other rule is for these anomalies
            Malformed::of, // nor for this one
            Ended::of, // nor for a node that ended the run
            Misplaced::of, // what clients were told contradicts itself
            OwnSteps::of,
            Refused::of, // somebody said that it did not take it
            Overwritten::of, // what was lost is what the anomaly lacks, and both lines are known
            Repeated::of, // what was done twice is what the anomaly has too much of
            Unfilled::of,
            Crashed::of, // what was known is gone with the memory that it was in
            Unasked::of, // what clients wrote is not there, and none of them took it away
            Denied::of, // what was done is what a client was told was not
            AddedAnyway::of,
            HalfWay::of,
            Presumed::of,
            NeverKept::of, // what became of one value
            PutBack::of,
            Postponed::of,
            SetBack::of, // no other rule is for this anomaly
            Logs::of,
            TakenTwice::ofLocks, // what they did while both had it is only how that shows
            Visible::of,
            Mixed::of,
            Orders::of,
            Gaps::of,
            Mistaken::of,
            Doubled::of,
            Skipped::of,
            NotTold::of,
            TakenTwice::ofKeys,
            Missing::of,
            Uncounted::of,
            Disagreeing::ofTransactions,
            Crossed::of,
            Owners::of, // who has what the anomaly is about
            Merged::of,
            CountedAgain::of,
            Overflowed::of,
            Amounts::of,
            Identity::of,
            Clocks::of, // what the run still needs to fail
            Slow::of, // how long the answer took
            Stores::of, // which steps came when
            Late::of,
            Stale::of,
            SideBySide::of, // which operations were under way at once
            Behind::of,
            SameState::of,
            PartsApart::of,
            Torn::of,
            AddedTwice::of,
            Apart::of, // which nodes had no part in each other's
            Plain::of); // by what had no part in it

    private Diagnoses() {}

    public static Optional<Diagnosis> of(Account account) {
        return ALL.stream().flatMap(known -> known.apply(account).stream()).findFirst();
    }
}
