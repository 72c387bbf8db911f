import java.time.Duration;
import org.alphadelta.chaos.behavior.Behavior;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.history.MessageKind;

/** Scenarios name this behaviour after its class: late-precommits. */
public final class LatePrecommits implements Behavior {
  @Override
  public void sending(Message message, Context context) {
    if (message.kind() == MessageKind.PRECOMMIT) {
      message.delay(Duration.ofMillis(400));
    }
  }
}
