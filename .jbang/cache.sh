# The build cache. Sourced by ../jbang, whose functions and variables it uses.
#
# An entry is a folder build/launch/NAME.PATHSUM.SOURCESUM with the jars of one script, its java command line (`args`)
# and a `manifest` of both. It is assembled in a work folder and then renamed, so it appears complete or not at all.
# An entry that does not match its manifest is rebuilt.

# Sets $script_id, which all builds of $source share. It includes the path, because mine/5c.java is not
# challenges/5c.java.
identify_script() {
  sum=$(printf '%s' "$source" | cksum)
  name=${source##*/}
  script_id=${name%.java}.${sum%% *}
}

# Sets $launch to the entry for the current sources, options, JDK and launcher, and $source_sums to those sources.
locate() {
  source_sums=${early_sums:-$(checksum_sources)}
  early_sums=''
  sum=$({
    printf '%s\n' "$source_sums" "$environment_directives" "${JDK_JAVAC_OPTIONS:-}"
    cksum "$root/jbang" "$root"/.jbang/* "$java_home/release" "$jbang_dir/jbang.properties" 2>/dev/null
    # When the judge compiles a node, it uses this kernel, whichever one the file names.
    [ -z "$is_node" ] || cksum "$root"/shared/node/*.java "$root"/shared/kv/*.java 2>/dev/null
  } | LC_ALL=C sort | cksum) # sorted, because not every file system lists files in a stable order
  launch=$builds/$script_id.${sum%% *}
  # A build of all tests also serves a test that is run by name.
  [ -z "$test_name" ] || is_intact "$launch" || launch=$launch.$test_name
}

# Prints the manifest of the entry in folder $1. Ahead-of-time caches are large, so only their sizes are compared.
print_manifest() (
  cd "$1" || exit
  export LC_ALL=C
  cksum args ./*.jar
  wc -c cache ./*.aot
) 2>/dev/null

is_intact() {
  [ -s "$1/manifest" ] && [ "$(print_manifest "$1")" = "$(cat "$1/manifest")" ]
}

# Writes the manifest of folder $1 to $work/manifest.
write_manifest() {
  manifest=$(print_manifest "$1")
  printf '%s\n' "$manifest" 2>/dev/null >"$work/manifest" || fail "cannot write to $builds. Is the disk full?"
}

has_earlier_build() {
  set -- "$builds/$script_id".*
  [ -d "$1" ]
}

# Sets $launch to an intact entry for $source, and builds one if necessary.
ensure_built() {
  locate
  if is_intact "$launch"; then
    return
  fi
  build_parts
  build_with_lock
}

build_with_lock() {
  lock=$root/build/locks/$script_id
  mkdir -p "$lock" 2>/dev/null || require_writable
  earlier_failure=$(head -n 1 "$lock/failure" 2>/dev/null)
  with_lock "$lock" "builds $script" build_unless_built
}

# Runs with the lock held. All but the first of several simultaneous launchers find the work already done.
build_unless_built() {
  if is_intact "$launch"; then
    return
  fi
  repeat_failure
  failure_file=$lock/failure
  for attempt in 1 2 3; do
    locate
    if is_intact "$launch" || build; then
      failure_file=''
      return
    fi
  done
  fail "the sources of $script changed during each of $attempt builds. Try again when nothing is writing to them."
}

# If a build of the same sources failed while this launcher waited for the lock, exits with that build's message.
# An older failure does not count, because its cause (no network, a full disk) may be gone.
repeat_failure() {
  latest_failure=$(head -n 1 "$lock/failure" 2>/dev/null)
  if [ "$latest_failure" != "$earlier_failure" ] && [ "${latest_failure#* }" = "$launch" ]; then
    tail -n +2 "$lock/failure" >&2
    exit "$build_failure_code"
  fi
}

# Builds $source, and stores the result as $launch. Returns 1 if a source changed during the build.
build() {
  require_writable
  try_java -version
  choose_builder
  make_work "$launch"
  if [ -e "$launch" ]; then
    say "building $script again, because its cached build is damaged"
    rm -rf "$launch"
  elif [ "$script" = config/parts/Core.java ] && ! has_earlier_build; then
    say "building the judge. This happens once, and takes about a minute."
  else
    say "building $script"
  fi
  "$builder"
  expected=$launch
  locate
  if [ "$launch" != "$expected" ]; then
    rm -rf "$work"
    return 1
  fi
  if [ -n "$is_node" ]; then
    . "$root/.jbang/node.sh"
    add_node_cache
  fi
  rm -f "$work/log"
  write_manifest "$work"
  publish "$work" "$launch"
  train
  remove_old_builds
  return 0
}

# Sets $builder to the function that puts the jars of $source and their `args` into $work.
choose_builder() {
  . "$root/.jbang/judge.sh"
  if [ -n "$is_archive" ] && [ "$source" = "$root/shared/cli/Bench.java" ]; then
    builder=copy_compiled_judge
  elif [ -n "$is_node" ] && { [ -n "$is_archive" ] || jbang_would_fail; }; then
    builder=build_with_judge
  else
    find_jbang
    builder=build_with_jbang
  fi
}

# Sets $words to the java command line of the build, or fails.
try_jbang() {
  run compile --verbose run -R=--dry-run "--build-dir=$work" "$@" "$source"
  words=$(plain_log | sed -n 's/^\[jbang\] \[[0-9:]*\] run: //p')
  [ -n "$words" ]
}

build_with_jbang() {
  remove_sidecars
  fresh=''
  until try_jbang_with_parts $fresh; do
    remove_login_pages "$work/log" || explain_failure
    fresh=--fresh # JBang remembers which libraries it has resolved, and a missing POM leaves that list incomplete.
  done
  is_part || eval "keep $words" || fail "cannot write to $builds. Is the disk full?"
}

# Keeps any build that is running, and the two before $launch, which another launcher may be about to start.
remove_old_builds() {
  running=$(ps -A -o args= 2>/dev/null)
  ls -dt "$builds/$script_id".* | tail -n +4 | while IFS= read -r old; do
    case $running in
      *"$old/"*) ;;
      *) rm -rf "$old" ;;
    esac
  done
}

# Runs the script once with the arguments of its //TRAINING line, to record an ahead-of-time cache (JEP 514). The
# cache saves two fifths of the time of a short command. If java cannot create it, the script starts without one.
train() {
  words=$(sed -n 's|^//TRAINING ||p' "$source")
  [ -n "$words" ] || return 0
  make_work "$launch"
  run "$java_home/bin/java" "-XX:AOTCacheOutput=$work/cache" "-Dbench.root=$root" "@$launch/args" $words
  if mv "$work/cache" "$launch/cache" 2>/dev/null; then
    write_manifest "$launch"
    mv "$work/manifest" "$launch/manifest"
  fi
  rm -rf "$work"
}

# Replaces this process with a JBang whose javac also runs with $quick. The proxy's options go the same way, because
# JBang would copy them from JBANG_JAVA_OPTIONS into the command line that the cache keeps.
compile() {
  proxy=$(proxy_options)
  export JAVA_TOOL_OPTIONS="${proxy:+$proxy }${JAVA_TOOL_OPTIONS:-} $quick"
  unset https_proxy HTTPS_PROXY http_proxy
  become_jbang "$@"
}

# Writes the words of a java command line to an argument file, and copies the jars next to it, because Maven's local
# repository can be emptied at any time.
keep() {
  shift
  while [ $# -gt 0 ]; do
    case $1 in
      --dry-run | -Dpart.*) ;;
      -classpath)
        quote "$1"
        shift
        keep_jars "$1" && quote "$class_path" && options_for_jdk ;;
      *) quote "$1" ;;
    esac || return
    shift
  done >"$work/args"
}

# From JDK 26 on, setting a final field by reflection prints a warning (JEP 500). Jackson does that when a node's
# message holds a class with final fields.
options_for_jdk() {
  read_release "$java_home"
  [ "$release" -lt 26 ] || echo --enable-final-field-mutation=ALL-UNNAMED
}

# Copies the libraries on class path $1 to $work. Sets $own_jar to the name of the script's jar, $libraries to the
# names of the copies, separated by colons, and $class_path to the class path of the finished entry.
keep_jars() {
  own_jar='' libraries='' class_path='' number=0
  saved_ifs=$IFS IFS=:
  set -f
  for jar in $1; do
    case $jar in
      "$work"/*.part.jar) class_path=$launch/${jar##*/}:$class_path ;;
      "$work"/*) own_jar=${jar##*/} ;;
      *)
        number=$((number + 1))
        copy=$number-${jar##*/}
        cp "$jar" "$work/$copy" || return
        libraries=$libraries${libraries:+:}$copy
        class_path=$class_path$launch/$copy: ;;
    esac
  done
  IFS=$saved_ifs
  set +f
  class_path=$launch/$own_jar:$class_path
  class_path=${is_node:+$launch/cached.classes.jar:}${class_path%:} # see node.sh
}

quote() { printf '%s\n' "$1" | sed -e 's/[\\"]/\\&/g' -e 's/.*/"&"/'; }

# Exits with the reason why a build failed, without JBang's stack trace.
explain_failure() {
  # If the disk was too full even for the log, copying a file fails too.
  full=$(plain_log | sed -n '/No space left on device/p')
  [ -z "$full" ] && cp "$root/jbang" "$work/probe" 2>/dev/null ||
    fail "no space is left on the disk, so $script cannot be built.
Make room in $builds, in the home folder or in ${TMPDIR:-/tmp}: JBang writes to all of them."
  reason=$(plain_log | sed -n 's/^Caused by: org\.eclipse\.aether\.transfer\.[A-Za-z]*: //p' | head -n 1)
  [ -z "$reason" ] || refuse_unwritable_repository
  [ -z "$reason" ] || fail "cannot fetch what $script needs: $reason
Check the network, and the mirrors and proxies in Maven's settings.xml."
  reason=$(plain_log | sed -e '/\[ERROR\] Error during compile/d' -e 's/^\[jbang\].*\[ERROR\] /jbang: /' \
    -e '/^\[jbang\]/d' -e '/^Picked up /d' -e '/^dev\.jbang\./d' -e '/^Caused by: /d' -e "/^$(printf '\t')/d")
  abort "${reason:-jbang: JBang could not build $script, and does not say why.}"
}
