# Patroni's settings for the database of a clustered validator. Merge them into each server's own configuration before
# the first start. For a running Patroni cluster, enter the part below 'dcs' with 'patronictl edit-config'.
bootstrap:
  dcs:
    # Promote only a standby that has every confirmed commit.
    synchronous_mode: true
    # Without this, Patroni turns synchronous replication off while it has no standby.
    synchronous_mode_strict: true
    # Patroni's shortest safe times, in seconds. Signing pauses for about 'ttl' when the primary's host fails.
    ttl: 20
    loop_wait: 2
    retry_timeout: 8
    postgresql:
      # Lets a failed primary return as a standby.
      use_pg_rewind: true
      parameters:
        fsync: 'on'
        synchronous_commit: 'on'
        full_page_writes: 'on'
        password_encryption: scram-sha-256
