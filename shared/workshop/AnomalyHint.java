package workshop;

import java.util.Optional;
import workshop.exercise.AnomalyCatalog.Entry;
import workshop.exercise.Catalog;

/** The hint for an anomaly: where to look, and a link to the field guide if that has its usual causes. */
public final class AnomalyHint {
    private AnomalyHint() {}

    /** Returns plain wrapped text, or nothing for an anomaly of a user's own workload. */
    public static Optional<String> of(Catalog catalog, String anomaly) {
        return catalog.anomaly(anomaly).map(AnomalyHint::text);
    }

    private static String text(Entry entry) {
        if (entry.kinds().isEmpty()) {
            return entry.hint();
        }
        return String.join(
                "\n",
                entry.hint(),
                "",
                "The field guide shows the usual mistakes behind this anomaly:",
                "  " + ChapterLink.ofPage("gallery", "#by-anomaly"));
    }
}
