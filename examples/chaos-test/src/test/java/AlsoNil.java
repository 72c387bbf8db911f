import org.alphadelta.chaos.behavior.*;
import org.alphadelta.chaos.history.MessageKind;

/** Whenever this node prevotes for a block, it also prevotes for nil. */
public final class AlsoNil implements Behavior {
  @Override
  public void sending(Message message, Context context) {
    if (message.kind() != MessageKind.PREVOTE) {
      return;
    }
    var vote = message.vote().orElseThrow();
    if (vote.value().isPresent()) {
      Chain chain = message.chain();
      chain.send(message.peer(), chain.forger().nil(vote));
    }
  }
}
