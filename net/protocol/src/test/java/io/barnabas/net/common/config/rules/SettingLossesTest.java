package io.barnabas.net.common.config.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingLossesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                             | retention.ms=86400000                             | older than 1 day.
            retention.ms=-1                  | retention.ms=5400000                              | older than 90 minutes.
            retention.ms=-1                  |                                                   | older than 7 days.
            log.retention.hours=48           | log.retention.hours=48 log.retention.ms=1500      | older than 1500 ms.
                                             | retention.bytes=1048576                           | more than 1.0 MB
            cleanup.policy=compact           | cleanup.policy=compact,delete                     | older than 7 days.
                                             | cleanup.policy=compact                            | turns on compaction
                                             | log.cleanup.policy=compact,delete                 | turns on compaction
            cleanup.policy=compact           | cleanup.policy=compact delete.retention.ms=1000   | tombstones
            cleanup.policy=compact min.compaction.lag.ms=9 | cleanup.policy=compact              | overwritten records
            cleanup.policy=compact           | cleanup.policy=compact max.compaction.lag.ms=1000 | after at most 1 second
            remote.storage.enable=true       | remote.storage.enable=true local.retention.ms=0   | from the disks sooner
            remote.storage.enable=true local.retention.bytes=9 | remote.storage.enable=true local.retention.bytes=8 | from the disks sooner
            min.insync.replicas=3            | min.insync.replicas=2                             | from 3 to 2
            default.replication.factor=3     |                                                   | only 1 replica
                                             | log.flush.interval.ms=60000                       | the last 1 minute
            remote.storage.enable=true       | remote.storage.enable=false                       | only in remote storage
            remote.storage.enable=true       | remote.storage.enable=true remote.log.copy.disable=true | pauses the uploads
                                             | storage.backup.retention.ms=0                     | from the backup
                                             | storage.backup.interval.ms=3600000                | the last 1 hour
            """)
    void aLossIsNamed(String before, String after, String expected) {
        assertThat(losses(before, after)).singleElement().asString().contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retention.ms=1000                 | retention.ms=1000
            retention.ms=1000                 |
                                              | retention.ms=-1
            log.retention.hours=1             | log.retention.hours=1 retention.ms=7200000
            retention.ms=-1                   | retention.ms=-1 log.retention.ms=1000
            cleanup.policy=compact            | cleanup.policy=compact retention.ms=1
            cleanup.policy=compact,delete     | cleanup.policy=delete
                                              | delete.retention.ms=1 segment.bytes=1048576
                                              | min.insync.replicas=2
                                              | remote.storage.enable=true local.retention.bytes=0
            """)
    void aHarmlessChangeLosesNothing(String before, String after) {
        assertThat(losses(before, after)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.cleanup.policy=compact                     | log.cleanup.policy=compact log.retention.ms=1000 | older than 1 second
            log.cleanup.policy=compact log.retention.ms=-1 | log.retention.ms=-1                              | turns on deletion
                                                           | log.cleaner.delete.retention.ms=1000             | tombstones
                                                           | log.retention.ms=1000                            | older than 1 second
            """)
    void aDefaultIsJudgedForTopicsWithOtherSettingsOfTheirOwn(String before, String after, String expected) {
        assertThat(SettingLosses.ofDefaults(settings(before), settings(after)))
                .singleElement()
                .asString()
                .contains(expected);
    }

    private static List<String> losses(String before, String after) {
        return SettingLosses.of("topic orders", settings(before), settings(after));
    }

    private static Map<String, String> settings(String text) {
        return Stream.ofNullable(text)
                .flatMap(all -> Stream.of(all.split(" ")))
                .map(setting -> setting.split("="))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }
}
