package workshop.grading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import workshop.WorkspaceReport;

/** The cells of a grade sheet. */
class GradeSheetTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        =1+1       | "'=1+1"
        007        | "'007"
        @ada       | "'@ada"
        June-2     | "'June-2"
        true       | "'true"
        ../Zoë     | "../Zoë"
        Ng, "Jo"n  | "Ng, ""Jo""n"
        """)
    void namesStayTextInASpreadsheet(String name, String cell) {
        var report =
                new WorkspaceReport(name, name, Optional.of("gone"), Optional.empty(), Optional.empty(), List.of());
        var grade = new Grade(report, List.of(), Map.of(), new FeedbackPage(report, List.of()), Map.of());

        assertEquals(
                cell + ",,,\"gone\",1," + cell + ",\"\",\"\",\"\"",
                GradeSheet.of(List.of(grade), List.of()).lines().toList().getLast());
    }
}
