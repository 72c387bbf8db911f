package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLWarning;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

class ReplicationTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                      | ''   | ''
          s1                      | ''   | s1
          s1,s2                   | S1   | s2
          ANY 1 (s1, s2)          | s2   | s1
          first 2("db-1", "a, b") | db-1 | a, b
          2 (s1, s2)              | ''   | s1;s2
          *                       | ''   | *
          *                       | any  | ''
          """)
  void namesTheStandbysThatAreNotConnected(String setting, String connected, String missing) {
    List<String> names =
        new Replication(setting, connected.lines().toList(), false).missingStandbys();

    assertThat(String.join(";", names)).isEqualTo(missing);
  }

  @Test
  void findsAnUnconfirmedCommitBehindOtherWarningsAndInAnyLanguage() {
    SQLWarning first = warning("database has a collation version mismatch", "CheckMyDatabase");
    assertThatCode(() -> Replication.requireConfirmed(first)).doesNotThrowAnyException();

    SQLWarning second = warning("storniere Warten auf synchrone Replikation", "SyncRepWaitForLSN");
    first.setNextWarning(second);

    assertThatThrownBy(() -> Replication.requireConfirmed(first)).isSameAs(second);
  }

  private static SQLWarning warning(String message, String routine) {
    return new PSQLWarning(
        new ServerErrorMessage(
            String.join("\0", "SWARNING", "C01000", "M" + message, "R" + routine, "")));
  }
}
