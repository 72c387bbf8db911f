package org.alphadelta.signer.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.signing.FileSignState;

/**
 * The requests that await the operator, and the operator's approvals. The running signer and the
 * operator's commands share only these files, so nothing can be approved over the network.
 *
 * <ul>
 *   <li>{@code requests/ID} holds a refused request as the node sent it. Each reader parses it
 *       anew.
 *   <li>{@code approved/ID} counts by its existence. Its text is a record for the operator.
 * </ul>
 */
public final class Approvals {
  private final SignerHome home;
  private final SignerSettings settings;
  private final SigningPolicy policy;

  public Approvals(SignerHome home) {
    this.home = home;
    this.settings = home.settings();
    this.policy = new SigningPolicy(settings.network(), this::isApproved);
  }

  SigningPolicy policy() {
    return policy;
  }

  /** Returns whether the signer was created for this network, or may upgrade to it. */
  public boolean serves(NetworkId network) {
    return policy.serves(network);
  }

  boolean isApproved(Hash id) {
    return home.disk().exists(approval(id));
  }

  boolean isAwaiting(Hash id) {
    return home.disk().exists(request(id));
  }

  /** Returns the permissions that the nodes have asked for. */
  public List<Permission> awaiting() {
    return requestIds().stream().flatMap(id -> awaiting(id).stream()).toList();
  }

  /** Returns the permission with this id, if a node has asked for it. */
  public Optional<Permission> awaiting(Hash id) {
    try {
      return new ReadOnlyDisk()
          .read(request(id), SignerFrame.MAX_BYTES)
          .flatMap(bytes -> SignerMessage.Sign.CODEC.decode(bytes).toOptional())
          .flatMap(policy::permission)
          .filter(permission -> permission.id().equals(id));
    } catch (DiskFailure failure) {
      if (isAwaiting(id)) {
        throw failure;
      }
      return Optional.empty(); // another process has just removed it
    }
  }

  List<Hash> requestIds() {
    return home.disk().list(home.root().resolve("requests")).stream()
        .filter(name -> name.matches("[0-9a-f]{64}"))
        .map(Hash::ofHex)
        .toList();
  }

  void keep(Hash id, SignerMessage.Sign request) {
    new AtomicFile(home.disk(), request(id)).replace(request.canonical());
  }

  /** Forgets a request. A node may ask again. */
  public void dismiss(Hash id) {
    home.disk().delete(request(id));
  }

  /**
   * Checks that {@link #approve} would succeed. Fails with exit code 10 if the key may have signed
   * on one of the permission's chains, and neither a signing state nor the operator says how far.
   */
  public void check(Permission permission, Optional<Long> aboveHeight) throws IOException {
    boolean isImported = settings.keys().stream().anyMatch(HeldKey::isImported);
    List<ChainId> lacking = withoutState(permission);
    if (aboveHeight.isPresent() && lacking.isEmpty()) {
      throw OperatorError.usage(
          "--above-height applies only to a chain that has no signing state yet. Leave it out.");
    }
    for (ChainId chain : lacking) {
      boolean isLost = isApproved(Permission.chain(chain).id());
      if (aboveHeight.isEmpty() && (isLost || (isImported && !permission.areFuture()))) {
        throw new OperatorError(
            ExitCode.SAFETY_STOP,
            (isLost
                    ? "The signing state of " + chain + " is lost."
                    : "The key may have signed on " + chain + " before it came to this signer.")
                + " Add --above-height N, where N is above the chain's height on a node that you trust, or 0 if the key has never signed there.");
      }
    }
  }

  /**
   * Approves a permission, and creates the signing states of its chains. After a crash, the request
   * is still there and can be approved again.
   *
   * @param aboveHeight the new signing states refuse every height up to this one
   */
  public void approve(Permission permission, Optional<Long> aboveHeight) throws IOException {
    check(permission, aboveHeight);
    for (ChainId chain : withoutState(permission)) {
      FileSignState state = state(chain);
      state.create(SignRecord.fresh(chain, settings.identity()).covering(aboveHeight.orElse(0L)));
      state.close();
    }
    Stream<Hash> chains = permission.chains().stream().map(chain -> Permission.chain(chain).id());
    for (Hash id :
        Stream.of(chains, permission.implied().stream(), Stream.of(permission.id()))
            .flatMap(ids -> ids)
            .toList()) {
      new AtomicFile(home.disk(), approval(id)).replace(Bytes.utf8(permission.sentence() + "\n"));
      dismiss(id);
    }
  }

  private List<ChainId> withoutState(Permission permission) throws IOException {
    List<ChainId> lacking = new ArrayList<>();
    for (ChainId chain : permission.chains()) {
      // Loading also fails if the file belongs to another chain with the same genesis hash.
      FileSignState state =
          new FileSignState(new ReadOnlyDisk(), home.layout(), chain, settings.identity());
      if (state.load().isEmpty()) {
        lacking.add(chain);
      }
      state.close();
    }
    return lacking;
  }

  FileSignState state(ChainId chain) {
    return new FileSignState(home.disk(), home.layout(), chain, settings.identity());
  }

  private Path request(Hash id) {
    return home.root().resolve("requests").resolve(id.hex());
  }

  private Path approval(Hash id) {
    return home.root().resolve("approved").resolve(id.hex());
  }
}
