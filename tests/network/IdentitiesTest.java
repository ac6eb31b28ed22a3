package network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Storage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Each machine is a folder, and processes meet by passing their introductions to each other. */
class IdentitiesTest {
    private record Process(String name, Identities identities) {
        void connectTo(Process peer) throws Refusal {
            identities.meet(peer.identities.introduceTo(name));
        }

        boolean isAdmitted() {
            return identities.introduceTo(name).admitted();
        }
    }

    @TempDir
    Path folder;

    /** The latest members in each node's log. A node without an entry does not report them. */
    private final Map<String, List<String>> members = new HashMap<>();

    private Process withoutDisk(String name, String machine) {
        return new Process(
                name,
                new Identities(
                        folder.resolve(machine),
                        name,
                        List.of("n0", "n1", "n2"),
                        true,
                        () -> Optional.ofNullable(members.get(name))));
    }

    private Process withDisk(String name, String machine) throws IOException {
        Process process = withoutDisk(name, machine);
        process.identities.useDisk();
        Files.writeString(Storage.folderOf(folder.resolve(machine), name).resolve("log"), "");
        process.identities.takeInventory();
        return process;
    }

    /** The second round shows each process that the others have recorded it. */
    private static void connect(Process... processes) throws Refusal {
        for (int round = 0; round < 2; round++) {
            for (Process process : processes) {
                for (Process peer : processes) {
                    process.connectTo(peer);
                }
            }
        }
    }

    private static void assertRefused(Executable action, String... texts) {
        assertContains(assertThrows(Exception.class, action).getMessage(), texts);
    }

    private void foundCluster(String... machines) throws IOException {
        connect(withDisk("n0", machines[0]), withDisk("n1", machines[1]), withDisk("n2", machines[2]));
    }

    @Test
    void newDisksServeOnlyWhenAllThreeHaveMetAndThenAlsoAlone() throws IOException {
        Process first = withDisk("n0", "a");
        Process second = withDisk("n1", "b");
        connect(first, second);
        assertFalse(first.isAdmitted() || second.isAdmitted());

        connect(first, second, withDisk("n2", "c"));

        assertTrue(first.isAdmitted() && second.isAdmitted());
        assertTrue(withDisk("n2", "c").isAdmitted());
    }

    @Test
    void aNodeOnANewMachineIsRefusedUntilItHasANewName() throws IOException {
        foundCluster("a", "b", "c");
        Process stranger = withDisk("n1", "d");
        Process third = withDisk("n2", "c");

        assertRefused(() -> stranger.connectTo(third), "n2 remembers n1 with another disk", "--id n1b");
        assertRefused(() -> third.connectTo(stranger), "n1 does not have the disk", "--id n1b");
        assertFalse(stranger.isAdmitted());

        Process replacement = withDisk("n1b", "d");
        connect(withDisk("n0", "a"), replacement, third);
        assertTrue(replacement.isAdmitted());
    }

    private boolean admits(String name, String machine, Process... witnesses) throws IOException {
        Process replacement = withDisk(name, machine);
        for (Process witness : witnesses) {
            connect(witness, replacement);
        }
        return replacement.isAdmitted();
    }

    @Test
    void aReplacementWaitsOnlyForAMajorityOfTheMembers() throws IOException {
        foundCluster("a", "b", "c");
        Process first = withDisk("n0", "a");
        for (List<String> list : List.of(List.<String>of(), List.of("n0", "n1", "n2"), List.of("n0", "n2"))) {
            members.put("n0", list);
            assertFalse(admits("n1b", "d", first), list::toString);
        }

        members.put("n0", List.of("n0"));

        assertTrue(admits("n1b", "d", first));
    }

    @Test
    void aRemovedNodeWithAnOldListCannotAdmitANameAgain() throws IOException {
        foundCluster("a", "b", "c");
        members.put("n0", List.of("n0"));
        assertTrue(admits("n1b", "d", withDisk("n0", "a")));

        members.put("n2", List.of("n0", "n2")); // The last list that it received.

        assertFalse(admits("n1b", "second disk", withDisk("n2", "c")));
        assertRefused(() -> admits("n1b", "second disk", withDisk("n0", "a")), "n1b does not have the disk");
    }

    @Test
    void membersThatNeverMetAMembersDiskDoNotAdmitAnother() throws IOException {
        Process[] witnesses = {withDisk("n0b", "a"), withDisk("n2b", "c")};
        members.put("n0b", List.of("n0b", "n1b", "n2b"));
        members.put("n2b", List.of("n0b", "n1b", "n2b"));
        assertFalse(admits("n1b", "second disk", witnesses));

        members.put("n2b", List.of("n0b", "n2b")); // It lags behind the addition of n1b.
        assertFalse(admits("n1b", "second disk", witnesses));
    }

    @Test
    void aLostFolderOrFileStopsTheStartUntilItIsBack() throws IOException {
        foundCluster("a", "a", "a");
        for (String lost : List.of("a/node=n1", "a/node=n1/log")) {
            Files.move(folder.resolve(lost), folder.resolve("elsewhere"));
            assertRefused(() -> withoutDisk("n1", "a"), folder.resolve(lost) + " is ", "put it back");
            Files.move(folder.resolve("elsewhere"), folder.resolve(lost));
            assertTrue(withDisk("n1", "a").isAdmitted());
        }
    }

    @Test
    void nodesOfTwoClustersRefuseEachOther() throws IOException {
        foundCluster("a", "a", "a");
        foundCluster("b", "b", "b");
        assertRefused(() -> withDisk("n0", "a").connectTo(withDisk("n1", "b")), "two clusters");
    }

    private Process usedStore(String machine, Process firstUser) throws IOException {
        Process store = withDisk("store", machine);
        firstUser.connectTo(store);
        store.identities.admit();
        return store;
    }

    @Test
    void aNodeThatStoresNothingCanMoveToAnyMachine() throws IOException {
        Process first = withoutDisk("n0", "a");
        Process store = usedStore("s", first);
        connect(first, withoutDisk("n1", "b"));
        Process moved = withoutDisk("n1", "c");

        connect(first, moved);
        moved.connectTo(store);

        assertEquals(
                store.identities.introduceTo("n1").identity(),
                moved.identities.introduceTo("n0").store());
    }

    @Test
    void aNewClusterGetsAUsedStoreOnlyByTheStepThatTheRefusalNames() throws IOException {
        Process store = usedStore("s", withoutDisk("n0", "a"));
        String identity = store.identities.introduceTo("n0").identity().orElseThrow();
        Path file = folder.resolve("b/.identities/store");
        assertRefused(
                () -> withoutDisk("n0", "b").connectTo(store), "write the line " + identity + " to the file " + file);

        Files.createDirectories(file.getParent());
        Files.writeString(file, identity + "\r\n");
        withoutDisk("n0", "b").connectTo(store);
    }

    @Test
    void anotherStoreIsRefusedAndSoAreItsNodes() throws IOException {
        Process first = withoutDisk("n0", "a");
        usedStore("s", first);
        Process foreign = withoutDisk("n1", "b");
        usedStore("t", foreign);

        assertRefused(() -> first.connectTo(withDisk("store", "empty")), "not the one that has this cluster's data");
        assertRefused(() -> first.connectTo(foreign), "uses another store");
        assertRefused(first.identities::requireAdmission, "a peer uses another store");
    }

    private void writeFormat1(String name, String machine) throws IOException {
        Path directory = folder.resolve(machine);
        Files.writeString(
                Files.createDirectories(Storage.folderOf(directory, name)).resolve("log"), "data");
        Files.writeString(directory.resolve(".cluster"), "format 1: test with --node-count 3\n");
    }

    @Test
    void aClusterOfFormat1RefusesAnEmptyDiskUnderAnOldName() throws IOException {
        writeFormat1("n0", "a");
        Files.createDirectory(Storage.folderOf(folder.resolve("a"), "n2")); // This node had written nothing yet.
        Process first = withDisk("n0", "a");

        assertRefused(() -> first.connectTo(withDisk("n1", "new")), "n1 does not have the disk");
        connect(first, withDisk("n1b", "new"), withDisk("n2", "a"));
    }

    @Test
    void dataOfFormat1ServesAtOnceButNotANewCluster() throws IOException {
        writeFormat1("n0", "a");
        writeFormat1("store", "s");
        Process first = withDisk("n0", "a");
        Process store = withDisk("store", "s");
        assertTrue(first.isAdmitted());

        first.connectTo(store);

        Optional<String> identity = store.identities.introduceTo("n0").identity();
        assertEquals(identity, first.identities.introduceTo("n1").store());
        assertRefused(() -> withoutDisk("n1", "new").connectTo(store), "does not know");
    }
}
