package org.alphadelta.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.junit.jupiter.api.Test;

class JournalAnchorTest {
  private static final HashChain SEVENTH = new HashChain("governor", 7, link("seven"));

  @Test
  void distinguishesRollbackRewriteAndCrash() {
    assertThat(JournalAnchor.findMismatch(SEVENTH, 7, Optional.of(link("seven")))).isEmpty();
    assertThat(JournalAnchor.findMismatch(SEVENTH, 9, Optional.of(link("seven"))))
        .as("a crash came before the anchor of the last two events")
        .isEmpty();
    assertThat(JournalAnchor.findMismatch(SEVENTH, 6, Optional.empty()))
        .contains(new JournalAnchorMismatch.RolledBack("governor", 6, 7));
    assertThat(JournalAnchor.findMismatch(SEVENTH, 9, Optional.of(link("other"))))
        .contains(new JournalAnchorMismatch.Rewritten("governor", 7, link("other"), link("seven")));
  }

  @Test
  void neverMovesBackAndListsEachStreamOnce() {
    JournalAnchor anchor = JournalAnchor.EMPTY.withEnd(SEVENTH);
    assertThat(anchor.withEnd(new HashChain("governor", 6, link("six")))).isEqualTo(anchor);
    HashChain eighth = new HashChain("governor", 8, link("eight"));
    HashChain first = new HashChain("genesis", 1, link("one"));
    assertThat(anchor.withEnd(eighth).withEnd(first).newest()).containsExactly(first, eighth);
    assertThat(JournalAnchor.CODEC.decode(anchor.canonical()).orThrow()).isEqualTo(anchor);
  }

  @Test
  void keepsThePreviousJournalsLinksUntilTheNewOneStarts() {
    JournalAnchor retired = JournalAnchor.emptySuccessorOf(List.of(SEVENTH));
    assertThat(retired.newest()).isEmpty();
    assertThat(retired.withEnd(new HashChain("genesis", 1, link("one"))).before())
        .containsExactly(SEVENTH);
    JournalAnchor begun = retired.withEnd(new HashChain(Streams.NODE, 1, link("begun")));
    assertThat(begun.before()).isEmpty();
    assertThat(begun.journal()).contains(link("begun"));
  }

  private static Hash link(String text) {
    return Sha256.plain(Bytes.utf8(text));
  }
}
