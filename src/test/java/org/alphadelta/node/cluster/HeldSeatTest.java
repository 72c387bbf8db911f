package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.alphadelta.core.PublicText;
import org.junit.jupiter.api.Test;

class HeldSeatTest {
  @Test
  void theReasonOfALossIsAWholeClause() {
    assertThat(DatabaseFailures.describeLoss(new SQLException("An I/O error occurred.", "08006")))
        .hasToString("its connection to the database ended")
        .returns(
            "its connection to the database ended (An I/O error occurred)", PublicText::detailed);
    assertThat(
            DatabaseFailures.describeLoss(
                new SQLException(
                    "ERROR: the seat is at epoch 6 and held by \n  Where: ...", "AD001")))
        .hasToString("the database no longer accepts its epoch")
        .returns("the seat is at epoch 6 and held by no machine", PublicText::detailed);
  }
}
