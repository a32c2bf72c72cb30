# shellcheck shell=bash
# Gathers the JVM options of a container in `java`. Those that were written for Kafka's images and need what only these images have
# would keep the JVM from starting, and are left out.

home=${BARNABAS_HOME:-/opt/barnabas}
# Where the paths of the image begin; tests have them in a directory.
root=${BARNABAS_ROOT:-}
java=${BARNABAS_JAVA_OPTS:-}

say() { echo "barnabas: $*" >&2; }

# run_once NAME: runs the command in that variable, and succeeds with its output in REPLY if that is one word. The variable then gets a
# command that only repeats the result: the node needs it too, and says what is wrong with it.
run_once() {
  local output status=0 one_word='^[[:space:]]*([^[:space:]]+)[[:space:]]*$'
  output=$("$BASH" -c "${!1}" </dev/null) || status=$?
  printf -v "$1" 'printf %%s %q; exit %d' "$output" "$status"
  [[ $status = 0 && $output =~ $one_word ]] && REPLY=${BASH_REMATCH[1]}
}

# Of two values for one option the JVM takes the later.
read_jvm_options() {
  local text name placeholder='_\{[A-Z_]+_COMMAND\}'
  for text in "${KAFKA_JMX_OPTS:-}" "${KAFKA_OPTS:-}" "${KAFKA_HEAP_OPTS:-}" "${KAFKA_JVM_PERFORMANCE_OPTS:-}"; do
    for name in {HOSTNAME,PORT,BROKER_ID,RACK}_COMMAND; do
      if [[ $text == *"_{$name}"* && -n ${!name:-} ]] && run_once "$name"; then text=${text//"_{$name}"/"$REPLY"}; fi
    done
    # The node refuses a placeholder that cannot be filled, so its JVM has to start.
    [[ $text =~ $placeholder ]] || java+=" $text"
  done
}

check_jvm_options() {
  local options option file kept='' jmx='' path='[:=](/[^:=,]*)'
  read -r -d '' -a options <<<"$java" || true
  for option in "${options[@]}"; do
    file=
    if [[ $option =~ $path ]]; then file=${BASH_REMATCH[1]}; fi
    case $option in
      -Dcom.sun.management.*)
        jmx+=", ${option%%=*}"
        continue
        ;;
      -javaagent:*|-agentpath:*|-agentlib:*)
        file=${option#*:}
        file=${file%%=*}
        if [[ $option == -agentlib:* ]]; then file=$home/jre/lib/lib$file.so; fi
        if [ ! -r "$file" ]; then
          say "the JVM option ${option%%=*} is left out: there is no $file that user $UID can read"
          continue
        fi
        ;;
      -Xlog:*|-Xloggc:*)
        if [[ -n $file && ! -w ${file%/*}/ ]]; then
          say "the JVM option $option is left out: there is no ${file%/*} that user $UID can write to"
          continue
        fi
        ;;
      -Dlog4j*)
        say "the JVM option ${option%%=*} is left out: logging is set in $home/conf/logback.xml"
        continue
        ;;
      -Djava.security.auth.login.config=*)
        file=${option#*=}
        if [ ! -r "$file" ]; then
          say "the JVM option ${option%%=*} is left out: there is no $file that user $UID can read, so its users cannot log in"
          continue
        fi
        ;;
      -D*)
        if [[ -n $file && ! -e $file ]]; then say "the JVM option ${option%%=*} names $file, which is not there"; fi
        ;;
    esac
    kept+=" $option"
  done
  [ -z "$jmx" ] || say "the JVM options ${jmx#, } are left out: there is no remote JMX; the console's port has /metrics"
  java=$kept
}

# Whether a variable or a mounted server.properties lists several voters. Only the speed of the node depends on the answer.
lists_several_voters() {
  local name file text list=$'(^|\n)[ \t]*((controller\\.)?quorum\\.voters|initial\\.controllers)[^\n]*[,\\]'
  for name in KAFKA_{,CFG_}{{,CONTROLLER_}QUORUM_VOTERS,INITIAL_CONTROLLERS}; do
    if [[ ${!name:-} == *,* ]]; then return 0; fi
  done
  for file in "$root"{/etc/kafka{,/kraft},/opt/kafka/config{,/kraft},/opt/bitnami/kafka/config,/mnt/shared/config}/server.properties \
    "$root${KAFKA_MOUNTED_CONF_DIR:-/bitnami/kafka/config}/server.properties"; do
    [[ -f $file && -r $file ]] || continue
    IFS= read -r -d '' text <"$file" || true
    if [[ $text =~ $list ]]; then return 0; fi
  done
  return 1
}

# A single node is what tests start. Compiling ahead what its training ran costs a sixth of the start, and helps only under load.
favour_quick_start() {
  lists_several_voters || java="-XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining $java"
}
