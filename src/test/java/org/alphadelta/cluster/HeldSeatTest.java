package org.alphadelta.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class HeldSeatTest {
  @Test
  void theReasonOfALossIsAWholeClause() {
    assertThat(HeldSeat.reason(new SQLException("An I/O error occurred.", "08006")))
        .isEqualTo("its connection to the database ended (An I/O error occurred)");
    assertThat(
            HeldSeat.reason(
                new SQLException(
                    "ERROR: the seat is at epoch 6 and held by \n  Where: ...", "AD001")))
        .isEqualTo("the seat is at epoch 6 and held by no machine");
  }
}
