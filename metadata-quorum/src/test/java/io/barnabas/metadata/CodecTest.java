package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.RandomCommands;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.codec.NewerReleaseException;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.seeds.Seeds;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CodecTest {

    @Test
    void commandsResultsAndImagesComeBackAsTheyWere() throws Exception {
        Set<Class<?>> commands = new HashSet<>();
        Set<Class<?>> replies = new HashSet<>();
        Seeds.run("codec round trips", 40, random -> {
            RandomCommands draw = new RandomCommands(random);
            MetadataImage image = MetadataImage.EMPTY;
            for (long index = 0; index < 150; index++) {
                MetadataCommand command = draw.next(image);
                commands.add(command.getClass());
                assertThat(CommandCodec.decode(CommandCodec.encode(command))).isEqualTo(command);
                Outcome outcome = MetadataRules.apply(image, command, index);
                CommandResult result = ResultCodec.decode(ResultCodec.encode(outcome, index));
                switch (outcome) {
                    case Outcome.Changed changed -> {
                        replies.add(changed.reply().getClass());
                        assertThat(result).isEqualTo(new CommandResult.Accepted(changed.reply(), index));
                        image = changed.image();
                    }
                    case Outcome.Refused refused ->
                        assertThat(result).isEqualTo(new CommandResult.Refused(refused.reason(), refused.message()));
                }
            }
            assertThat(ImageCodec.decode(ImageCodec.encode(image))).isEqualTo(image);
        });
        // One seed alone need not meet every kind.
        if (!Seeds.isReplay()) {
            assertThat(commands)
                    .containsExactlyInAnyOrder(
                            GoldenMetadataTest.leaves(MetadataCommand.class).toArray(Class[]::new));
            assertThat(replies).containsExactlyInAnyOrder(CommandReply.class.getPermittedSubclasses());
        }
    }

    @Test
    void everyRefusalComesBack() throws Exception {
        for (Refusal reason : Refusal.values()) {
            byte[] bytes = ResultCodec.encode(new Outcome.Refused(reason, "why"), 3);
            assertThat(ResultCodec.decode(bytes)).isEqualTo(new CommandResult.Refused(reason, "why"));
        }
    }

    @Test
    void theEmptyImageComesBack() throws Exception {
        assertThat(ImageCodec.decode(ImageCodec.encode(MetadataImage.EMPTY))).isEqualTo(MetadataImage.EMPTY);
    }

    @Test
    void anImageFromBeforeThereWereGroupsGetsCoordinators() throws Exception {
        MetadataImage image = after(MetadataImage.EMPTY, new MetadataCommand.InitCluster("c"), 0);
        for (int node = 1; node <= 3; node++) {
            image = after(
                    image,
                    new MetadataCommand.RegisterNode(
                            "c", node, new UUID(0, node), List.of(), "h:1", "h:2", Optional.empty(), new UUID(0, 0)),
                    node);
        }
        byte[] old = ImageCodec.encode(new ImageCodec.Snapshot(
                1,
                image.index(),
                "c",
                1,
                List.copyOf(image.nodes().values()),
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                0,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Map.of(),
                List.of()));
        MetadataImage decoded = ImageCodec.decode(old);
        assertThat(decoded.nodes()).isEqualTo(image.nodes());
        assertThat(decoded.coordinators())
                .isEqualTo(
                        CoordinatorPlacement.place(image.nodes().values(), CoordinatorPlacement.NOBODY, image.index()))
                .doesNotContain(new Coordinator(Coordinator.NONE, -1));
    }

    private static MetadataImage after(MetadataImage image, MetadataCommand command, long index) {
        return ((Outcome.Changed) MetadataRules.apply(image, command, index)).image();
    }

    @Test
    void versionsOfTheFutureAndOfNobodyAreRefusedInWords() {
        byte[] newer = CommandCodec.encode(new MetadataCommand.InitCluster("c"));
        // The first field is the version.
        newer[1]++;
        assertThatThrownBy(() -> CommandCodec.decode(newer))
                .isInstanceOf(InvalidProtocolBufferException.class)
                .isInstanceOf(NewerReleaseException.class)
                .hasMessageContaining("version 2")
                .hasMessageContaining("start that release");
        byte[] unknown = {8, CommandCodec.VERSION};
        assertThatThrownBy(() -> CommandCodec.decode(unknown))
                .isInstanceOf(InvalidProtocolBufferException.class)
                .hasMessageContaining("unknown kind");
        byte[] image = {8, ImageCodec.VERSION + 1};
        assertThatThrownBy(() -> ImageCodec.decode(image))
                .isInstanceOf(InvalidProtocolBufferException.class)
                .hasMessageContaining("version 2");
        byte[] raised = {8, ImageCodec.VERSION, 4 * 8, FeatureLevels.NEWEST + 1};
        assertThatThrownBy(() -> ImageCodec.decode(raised)).isInstanceOf(NewerReleaseException.class);
        assertThatThrownBy(() -> CommandCodec.decode(
                        CommandCodec.encode(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST + 1))))
                .isInstanceOf(NewerReleaseException.class);
        assertThatThrownBy(() -> ResultCodec.decode(new byte[0])).isInstanceOf(InvalidProtocolBufferException.class);
        assertThatThrownBy(() -> ImageCodec.decode(new byte[0])).isInstanceOf(InvalidProtocolBufferException.class);
    }

    @Test
    void brokenBytesNeverDoWorseThanAnInvalidProtocolBuffer() throws Exception {
        Seeds.run("broken commands", 500, random -> {
            byte[] bytes = CommandCodec.encode(new RandomCommands(random).next(MetadataImage.EMPTY));
            byte[] broken = Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
            for (int i = random.nextInt(4); i > 0 && broken.length > 0; i--) {
                broken[random.nextInt(broken.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(CommandCodec.decode(broken)).isNotNull();
            } catch (InvalidProtocolBufferException e) {
                assertThat(e).hasMessageMatching("(?s).+");
            }
        });
    }
}
