package org.alphadelta.chaos.flood;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;

/** Creates the floods of compact proposals, on Alpha. */
record FloodCompact(FloodTarget target, ToLongFunction<ChainKind> working) {
  private static final ChainKind CHAIN = ChainKind.ALPHA;
  private static final int REQUESTS = 64;
  private static final int TRANSFERS = 200;

  /** Sends compact blocks full of random ids, for the current and the next height. */
  FloodAttack compactBlockFlood() {
    Random random = new Random(target.seed());
    return new FloodFrames(
        () -> FloodBatch.of(List.of(randomBody(0, random), randomBody(1, random))),
        FrameKind.PONG,
        0);
  }

  private PeerMessage randomBody(int above, Random random) {
    Hash any = FloodStatements.randomHash(random);
    long height = Math.max(1, working.applyAsLong(CHAIN)) + above;
    Header header =
        new Header(
            target.pair().chain(CHAIN),
            height,
            0,
            any,
            any,
            any,
            any,
            any,
            target.key().publicKey(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            any);
    byte[] ids = new byte[BlockLimits.MAX_TRANSACTIONS * CompactBlock.ID_BYTES];
    random.nextBytes(ids);
    Bytes salt = any.bytes().slice(0, CompactBlock.SALT_BYTES);
    return new CompactMessage.CompactBody(
        CHAIN, new CompactBlock(header, salt, Bytes.of(ids), List.of()));
  }

  /** Requests every transaction of a block that does not exist. */
  FloodAttack missingTransactionsRequestFlood() {
    byte[] all = new byte[BlockLimits.MAX_TRANSACTIONS / Byte.SIZE];
    Arrays.fill(all, (byte) 0xff);
    var request = new CompactMessage.MissingRequest(CHAIN, unknownBlock(), Bytes.of(all));
    return FloodFrames.unsolicited(List.of(FloodBatch.of(Collections.nCopies(REQUESTS, request))));
  }

  /** Supplies transactions for which nobody has asked. */
  FloodAttack unsolicitedTransactionsFlood() {
    Signer key = target.key();
    var payload = new Payload.TransferPublic(key.publicKey(), 1);
    var transfer = target.sign(key, 0, payload);
    var response =
        new CompactMessage.MissingResponse(
            CHAIN, unknownBlock(), Collections.nCopies(TRANSFERS, transfer));
    return FloodFrames.unsolicited(List.of(FloodBatch.of(List.of(response))));
  }

  private Hash unknownBlock() {
    return FloodStatements.randomHash(new Random(target.seed()));
  }
}
