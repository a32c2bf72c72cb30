<ruleset name="Java outside the modules" xmlns="http://pmd.sourceforge.net/ruleset/2.0.0">
  <description>PMD's standard rules, without those that do not suit test programs of one file.</description>
  <rule ref="rulesets/java/quickstart.xml">
    <!-- The programs have no package, run on loopback, report any failure, and close their resources by ending. -->
    <exclude name="NoPackage"/>
    <exclude name="InstantiableUtilityClass"/>
    <exclude name="AvoidUsingHardCodedIP"/>
    <exclude name="AvoidCatchingGenericException"/>
    <exclude name="CloseResource"/>
    <!-- Matters of style in which the modules differ too. -->
    <exclude name="AssignmentInOperand"/>
    <exclude name="AvoidInstanceofChecksInCatchClause"/>
    <exclude name="AvoidUsingVolatile"/>
    <exclude name="ClassWithOnlyPrivateConstructorsShouldBeFinal"/>
    <exclude name="LambdaCanBeMethodReference"/>
    <exclude name="LiteralsFirstInComparisons"/>
    <exclude name="UncommentedEmptyMethodBody"/>
  </rule>
  <rule ref="category/java/errorprone.xml/EmptyCatchBlock">
    <properties>
      <property name="allowCommentedBlocks" value="true"/>
    </properties>
  </rule>
  <rule ref="category/java/codestyle.xml/EmptyControlStatement">
    <properties>
      <property name="allowCommentedBlocks" value="true"/>
    </properties>
  </rule>
</ruleset>
