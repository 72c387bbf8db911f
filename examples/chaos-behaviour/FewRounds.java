import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;

/** A property is checked in every run that is given its file. */
public final class FewRounds implements Property {
  @Override
  public String name() {
    return "few-rounds";
  }

  @Override
  public String description() {
    return "Every block is decided within five rounds.";
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    findings.checked();
    int rounds = block.copy().certificate().map(commit -> commit.round()).orElse(0) + 1;
    if (rounds > 5) {
      // The checker adds a block's proposer and signers as evidence if the sentence has its id.
      String id = block.copy().block().hash().brief();
      findings.violation(
          block.chain(), block.height(), "Block " + id + " took " + rounds + " rounds.");
    }
  }
}
