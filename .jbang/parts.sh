# Compiles the code that scripts share only once. Sourced by ../jbang, and works with cache.sh.
#
# A part is a header in config/parts, which a script names in //SOURCES. It lists libraries, and sources such as
#
#   //SOURCES ../../shared/node/*.${part.Core:java}
#
# A stock JBang reads that as *.java, and compiles those files with the script. This launcher builds the part first, as
# an entry of the cache. Then it gives JBang the part's jar, and sets the property so that the pattern matches nothing.
# JBang then skips the directives in those files too, so the part's header must name all of their libraries.
#
# The key of an entry covers every source that a stock JBang would compile, so a change rebuilds all entries above it.

all_parts='Core Programs' # from the bottom up

is_part() { [ "${source%/*}" = "$root/config/parts" ]; }

# Prints the names of the parts that $source uses, directly or indirectly.
list_parts() {
  [ -z "$is_archive$is_node" ] || return 0
  for part in $all_parts; do
    printf '%s\n' "$source_sums" | LC_ALL=C grep "/$part\\.java\$" | while read -r _ _ path; do
      if [ "$path" -ef "$root/config/parts/$part.java" ] && ! [ "$path" -ef "$source" ]; then
        echo "$part"
        break
      fi
    done
  done
}

select_part() {
  script=config/parts/$1.java test_name=''
  read_script "$root/$script"
  identify_script
  locate
}

# Builds the parts of the current script, and then makes it the current script again.
build_parts() {
  set -- "$script" "$source" "$launch" "$test_name"
  for part in $(list_parts); do
    select_part "$part"
    is_intact "$launch" || build_with_lock
  done
  script=$1 launch=$3 test_name=$4
  read_script "$2"
  identify_script
}

# Calls try_jbang with these arguments, and with those that leave out what it need not compile. A part that has been
# edited since build_parts has no entry, so JBang compiles its sources with the script.
try_jbang_with_parts() {
  for part in $(list_parts); do
    if (select_part "$part" && is_intact "$launch" && cp "$launch/$part.jar" "$work/$part.part.jar") 2>/dev/null; then
      # The path is in a property, because JBang would split --cp at a comma.
      set -- "$@" "-Dpart.$part=none" "-Dpart.$part.jar=$work/$part.part.jar" "--cp=\${part.$part.jar}"
    fi
  done
  if is_part; then
    set -- "$@" --main=none
  elif [ -n "$test_name" ]; then
    list_named_tests 2>/dev/null >"$work/tests" || fail "cannot write to $builds. Is the disk full?"
    set -- "$@" -Dpart.Tests=none "-C=@$work/tests"
  fi
  try_jbang "$@"
}

# Sets $test_name if the script is the test runner, and an argument names a class, as in ChangeTest.someMethod.
find_test_name() {
  [ "$source" = "$root/tests/Tests.java" ] || return 0
  test_name=$(printf '%s\n' "$@" |
    LC_ALL=C sed -n -E 's/^([a-z.]+\.)?([A-Z][A-Za-z0-9]*Test)([.$].*)?$/\2/p' | head -n 1)
  # These tests inspect the classes of all others.
  if grep -qsF "$test_name" "$root"/tests/architecture/*.java; then
    test_name=''
  fi
}

# Prints javac's arguments for the files that mention $test_name. It finds their helpers on the source path.
list_named_tests() {
  echo -sourcepath
  quote "$root/tests"
  find "$root/tests" -name nodes -prune -o -name '[[:upper:]]*.java' -exec grep -lF "$test_name" {} + |
    while IFS= read -r path; do quote "$path"; done
}
