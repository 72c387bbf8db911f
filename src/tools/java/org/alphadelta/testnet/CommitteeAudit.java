package org.alphadelta.testnet;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.HeaderJson;
import org.alphadelta.api.json.ChainApi.TransferJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.harness.Certification;

/**
 * Checks from blocks alone that both chains went through the expected committees. It trusts no
 * node's view of who the validators are.
 *
 * @param committees every committee in order, beginning with that of the genesis
 */
record CommitteeAudit(List<Committee> committees, List<BlockJson> alpha, List<BlockJson> delta) {
  List<Check> checks() {
    List<Long> changes = ends(alpha).map(HeaderJson::height).toList();
    List<Long> closings = ends(delta).map(Assertions::anchor).toList();
    return List.of(
        signed(ChainKind.ALPHA, alpha),
        signed(ChainKind.DELTA, delta),
        Check.of(
            "changes.closing_blocks",
            closings.equals(changes),
            "Delta changed its committee in the blocks anchored at Alpha heights " + closings,
            changes.toString()));
  }

  private static Stream<HeaderJson> ends(List<BlockJson> blocks) {
    return blocks.stream()
        .map(BlockJson::header)
        .filter(header -> !header.committee().equals(header.nextCommittee()));
  }

  /** Every committee must have certified its own blocks, with some transfers among them. */
  private Check signed(ChainKind kind, List<BlockJson> blocks) {
    String name = "changes.signers." + kind.label();
    long[] transfers = new long[committees.size()];
    int index = 0;
    for (BlockJson block : blocks) {
      HeaderJson header = block.header();
      if (index == committees.size() || !Certification.holds(block, committees.get(index))) {
        return new Check(
            name, false, "block " + header.height() + " is not certified by committee " + index);
      }
      transfers[index] +=
          block.transactions().stream()
              .filter(one -> one.payload() instanceof TransferJson)
              .count();
      index += header.nextCommittee().equals(header.committee()) ? 0 : 1;
    }
    return Check.of(
        name,
        Arrays.stream(transfers).allMatch(count -> count > 0),
        "each of "
            + blocks.size()
            + " blocks has a quorum of its own committee; transfers by committee: "
            + Arrays.toString(transfers),
        "transfers under every committee");
  }
}
