package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.LinkOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The users and ACLs with which a secure cluster begins. A standby gets those of the first cluster through its link. */
final class Users {

    /** The user of the plan's producers and consumers, who is not a super user. */
    static final String APPLICATION = "application";

    private static final String ALL = "*";
    private static final ScramCredentialInfo SCRAM = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);

    private final List<String> names = new ArrayList<>();
    private final List<AclBinding> acls = new ArrayList<>();

    private Users() {}

    /** Returns the user whom a step {@code revoke} locks out of a topic. */
    static String reader(String topic) {
        return "reader-" + topic;
    }

    static Users ofFirstCluster(RandomPlan plan) {
        Users users = ofLink(LinkOperator.USER);
        users.names.add(APPLICATION);
        users.allow(APPLICATION, ResourceType.TOPIC, ALL, AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE);
        users.allow(APPLICATION, ResourceType.GROUP, ALL, AclOperation.READ);
        users.allow(APPLICATION, ResourceType.TRANSACTIONAL_ID, ALL, AclOperation.WRITE);
        for (PlanStep step : plan.stepsWith(Action.REVOKE)) {
            String reader = reader(step.topic());
            users.names.add(reader);
            users.allow(
                    step.value().equals("remove-user") ? ALL : reader,
                    ResourceType.TOPIC,
                    step.topic(),
                    AclOperation.READ);
        }
        return users;
    }

    /** Returns a user with the permissions that the manual lists for a link, including the optional ones. */
    static Users ofLink(String user) {
        Users users = new Users();
        users.names.add(user);
        users.allow(
                user,
                ResourceType.TOPIC,
                ALL,
                AclOperation.READ,
                AclOperation.DESCRIBE_CONFIGS,
                AclOperation.ALTER_CONFIGS);
        users.allow(user, ResourceType.GROUP, ALL, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
        users.allow(
                user,
                ResourceType.CLUSTER,
                Resource.CLUSTER_NAME,
                AclOperation.DESCRIBE,
                AclOperation.DESCRIBE_CONFIGS,
                AclOperation.ALTER);
        return users;
    }

    private void allow(String user, ResourceType type, String name, AclOperation... operations) {
        for (AclOperation operation : operations) {
            acls.add(new AclBinding(
                    new ResourcePattern(type, name, PatternType.LITERAL),
                    new AccessControlEntry("User:" + user, ALL, operation, AclPermissionType.ALLOW)));
        }
    }

    void create(PlanSite site, Admin admin) throws InterruptedException, ExecutionException {
        admin.alterUserScramCredentials(names.stream()
                        .<UserScramCredentialAlteration>map(name -> new UserScramCredentialUpsertion(
                                name, SCRAM, site.security().login(name).password()))
                        .toList())
                .all()
                .get();
        admin.createAcls(acls).all().get();
    }
}
