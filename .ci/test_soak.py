"""Checks that the soak finds planted leaks, and passes noise."""

import random
import tempfile
import unittest
from pathlib import Path

import soak

LOGS = dict.fromkeys(soak.NODES, "genesis.snapshot-fetched storage.snapshot-written storage.snapshot-written")


def healthy():
    """Returns 90 minutes of samples that warm up, are noisy, and have a spike at each fault."""
    noise = random.Random(1)
    return [
        {"node": node, "pid": 1, "minute": at, "generation": (at >= 15) + (at >= 75), "pruned": True}
        | {name: one.limit * (min(at, 30) + noise.random() + 9 * (at % 5 == 4)) for name, one in soak.MEASURES.items()}
        for at in range(91)
        for node in soak.NODES
    ]


def findings(samples, logs=LOGS):
    return [line.split(":")[0] for holds, line in [*soak.coverage(samples, logs), *soak.growth(samples)] if not holds]


def planted(name, extra):
    """Returns the findings after extra(minute) is added to one measure of v1."""
    return findings([one | {name: one[name] + extra(one["minute"])} if one["node"] == "v1" else one for one in healthy()])


class SoakTest(unittest.TestCase):
    def test_noise_and_warming_up_pass(self):
        self.assertEqual([], findings(healthy()))

    def test_the_time_is_that_of_the_last_entry_and_not_of_an_event_that_it_quotes(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "run").mkdir()
            Path(folder, "run/history.jsonl").write_text('{"index":7,"millis":120000,"claims":[{"millis":60000,"what":"x"}]}\n')
            self.assertEqual(2, soak.minute(Path(folder)))

    def test_a_steady_leak_is_found_in_each_measure(self):
        for name, measure in soak.MEASURES.items():
            self.assertIn(f"{name} of v1 between the upgrades", planted(name, lambda at: at * measure.limit / 8))

    def test_a_leak_in_an_upgrade_is_found(self):
        self.assertEqual(["threads of v1 over the second upgrade"], planted("threads", lambda at: 8 * (at >= 75)))

    def test_the_chains_may_grow_with_their_accounts(self):
        self.assertEqual([], planted("chains", lambda at: 2.2 * at))

    def test_a_run_that_could_hide_a_leak_fails(self):
        self.assertTrue(planted("pid", lambda at: at > 50))
        self.assertTrue(planted("pruned", lambda at: -1))
        self.assertTrue(findings(healthy(), LOGS | {"v2": ""}))
        self.assertTrue(findings(healthy(), LOGS | {"v4": ""}))
        self.assertTrue(findings([one for one in healthy() if one["node"] != "v2" or one["minute"] < 56]))

    def test_only_live_tables_are_left_out_of_resident_memory(self):
        mappings = {"": 1024, "/1.sst": 2048, "/2.sst (deleted)": 4096}
        smaps = "".join(f"0-1 r--s {name}\nSize: 9 kB\nKernelPageSize: 4 kB\nRss: {size} kB\n" for name, size in mappings.items())
        self.assertEqual(5, soak.resident(smaps))

    def test_only_live_clients_and_data_files_are_left_out_of_the_descriptors(self):
        # A client, a client that has closed its end, and a peer.
        sockets = [("1054", "01", 1), ("1054", "08", 2), ("1022", "01", 3)]
        table = "".join(f"0: 0100007F:{port} 0100007F:9000 {state} 0:0 0:0 0 0 0 {inode}\n" for port, state, inode in sockets)
        page = "/home/chains/devnet-g2-440daaf9/alpha/blocks/pages/000035.pages"
        counted = ["socket:[2]", "socket:[3]", page, f"{page} (deleted)", page.replace("g2", "g1")]
        self.assertCountEqual(counted, soak.drop_descriptors_of_load(["socket:[1]", page, *counted], table, 4180, 2))

    def test_the_short_form_has_every_step(self):
        between = soak.scenario(4).split("does = upgrade")[1]
        self.assertEqual([], [one for step in soak.STEPS for one in step if one not in between])


if __name__ == "__main__":
    unittest.main()
