# Builds without JBang, with the help of the judge. Sourced by cache.sh, whose functions and variables it uses.
#
# The offline archive (`./jbang dist`) has no JBang: the judge comes compiled in lib, and the judge compiles the nodes.
# In a clone, the judge compiles only the nodes that JBang cannot.

# Succeeds if $source is ordinary Java that the judge accepts, but JBang would fail to compile or to start.
jbang_would_fail() {
  has_byte_order_mark || has_misnamed_public_type || has_unqualified_main || names_no_sources
}

has_byte_order_mark() {
  head -n 1 "$source" | LC_ALL=C grep -q "^$byte_order_mark"
}

# javac wants `public class Echo` in Echo.java, but a stage's file has a name such as 1.java.
has_misnamed_public_type() {
  LC_ALL=C sed -n -E 's/^([a-z]+ +)*public +([a-z]+ +)*(class|record|interface|enum) +([^ <({[:space:]]+).*/\4.java/p' \
    "$source" | grep -qvxF -- "${source##*/}"
}

# With a package line, JBang needs the package in //MAIN too.
has_unqualified_main() {
  LC_ALL=C grep -q '^package ' "$source" && printf '%s\n' "$directives" | grep -q '^//MAIN [^.]*$'
}

# Has the judge compile node $source into $work, and writes $work/args.
build_with_judge() {
  if ! run "$root/jbang" compile-node "$source" "$work"; then
    reason=$(plain_log | sed -e '/^jbang: building /d' -e '/^jbang: waiting /d' -e '/Picked up /d')
    abort "${reason:-jbang: the judge could not build $script, and does not say why.}"
  fi
  eval "keep $(cat "$work/command")" || fail "cannot write to $builds. Is the disk full?"
  rm "$work/command"
}

# Copies the archive's compiled judge into $work, and writes $work/args.
copy_compiled_judge() {
  [ -f "$root/lib/judge.jar" ] || fail "$root/lib/judge.jar is missing. Unpack the archive again."
  jars=$work/judge.jar
  for jar in "$root"/lib/*.jar; do
    [ "$jar" = "$root/lib/judge.jar" ] || jars=$jars:$jar
  done
  cp "$root/lib/judge.jar" "$work" && keep java -classpath "$jars" $(cat "$root/lib/judge.args") ||
    fail "cannot write to $builds. Is the disk full?"
}
