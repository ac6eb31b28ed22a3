# Compiles the code that scripts share only once. Sourced by ../jbang, and works with cache.sh.
#
# A part is a header in config/parts, which a script names in //SOURCES. It lists libraries, and sources such as
#
#   //SOURCES ../../shared/node/*.${part.Core:java}
#
# A stock JBang reads that as *.java, and compiles those files with the script. This launcher builds the part first, as
# an entry of the cache. Then it gives JBang the part's jar, and sets the property so that the pattern matches nothing.
# JBang then skips the directives in those files too, so a part is used only if the headers name all of its libraries.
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

# Copies the jar of part $1 to $work, if it can stand in for the part's sources.
copy_part() (
  select_part "$1"
  is_intact "$launch" || exit
  unlisted=$(unlisted_libraries)
  if [ -n "$unlisted" ]; then
    say "for faster builds, also name this library in $script: $unlisted"
    exit 1
  fi
  cp "$launch/$1.jar" "$work/$1.part.jar" 2>/dev/null
)

# Prints the //DEPS lines that the current part's sources have, and its header and those below it lack.
unlisted_libraries() {
  export LC_ALL=C
  IFS=$newline
  set -f
  set -- $(printf '%s\n' "$source_sums" | sed 's/^[0-9]* [0-9]* //')
  listed=$(cat "$source" "$root/config/parts/Core.java" | tr -d '\r')
  grep -h "^//DEPS[$blanks]" "$@" | tr -d '\r' | grep -vxF "$listed" | sort -u
}

# Calls try_jbang with these arguments, and with those that leave out what it need not compile. A part that has been
# edited since build_parts has no entry, so JBang compiles its sources with the script.
try_jbang_with_parts() {
  for part in $(list_parts); do
    if copy_part "$part"; then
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
  find "$root/tests" \( -name nodes -o -name browser \) -prune -o -name '[[:upper:]]*.java' -exec grep -lF "$test_name" {} + |
    while IFS= read -r path; do quote "$path"; done
}
