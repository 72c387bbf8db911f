package org.alphadelta.chaos.attack;

import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.wire.GenesisMessage;

/** Serves a parameter file that decodes well, so that only its content id gives it away. */
final class WrongParams extends Attack {
  WrongParams() {
    super(
        "wrong-params",
        "Answers requests for a proposal's parameter files with other valid parameters.",
        "No node uses a file that does not match its content id, so all compute the proposed genesis.",
        CatalogEntry.ON_NODES,
        Need.UPGRADE);
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof GenesisMessage.ParametersResponse(Cid cid, Bytes content)) {
      GenesisParameters.CODEC
          .decode(content)
          .toOptional()
          .or(() -> context.host().genesis(context.pair()).map(pair -> pair.alpha().parameters()))
          .map(real -> Forgeries.parametersWithOtherFee(real, 0).canonical())
          .filter(forged -> forged.length() <= GenesisParameters.MAX_FILE_BYTES)
          .ifPresent(forged -> message.replace(new GenesisMessage.ParametersResponse(cid, forged)));
    }
  }
}
