import java.util.List;
import org.alphadelta.chaos.workload.Client;
import org.alphadelta.chaos.workload.Workload;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** All clients pay the same account. A scenario asks for it with load.workload = hot-account. */
public final class HotAccount implements Workload {
  @Override
  public List<SignedTransaction> next(Client client) {
    long credits = 1 + client.draws().below(100);
    return List.of(client.sign(new TransferPublic(client.clients().getFirst(), credits)));
  }
}
