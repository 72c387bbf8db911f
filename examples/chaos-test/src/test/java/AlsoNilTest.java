import org.alphadelta.chaos.run.ChaosRun;
import org.junit.jupiter.api.Test;

class AlsoNilTest {
  @Test
  void theHonestValidatorsRecordEvidence() {
    ChaosRun.text(
            """
            byzantine.v4 = [{ does = also-nil, heights = "3-12" }]
            expect.evidence-against = [v4]
            """)
        .with(AlsoNil::new)
        .assertValid();
  }
}
