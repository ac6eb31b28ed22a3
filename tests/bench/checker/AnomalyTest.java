package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AnomalyTest {
    @Test
    void aSymptomOutlastsChangesOfTheTextAndTheSeverity() {
        Anomaly flood = new Symptom.Flood().fails("node failure", "n0 floods the network");

        Anomaly changed = flood.withText("n0 sends too much")
                .with(Anomaly.Severity.FAILS, true)
                .official()
                .again()
                .strict();

        assertTrue(changed.has(Symptom.Flood.class));
        assertFalse(changed.has(Symptom.Runaway.class));
        assertEquals(Evidence.NONE, changed.evidence());
    }
}
