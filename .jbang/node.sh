# Makes nodes start fast. Sourced by cache.sh, whose functions and variables it uses.
#
# Maelstrom gives all nodes together 10 s to answer `init`, and measures latency from the first request. A new JVM
# spends most of that time loading and linking the classes of the JDK, Jackson and the kernel. An ahead-of-time cache
# (JEP 483) holds the result. It is recorded with WarmUpNode.java, because building a file must not run it. So it also
# stays valid after an edit, and all nodes with the same kernel and libraries share it.
#
# A cache covers whole jars at the start of a class path, and opening each jar costs time. So a node's class path starts
# with cached.classes.jar, which has copies of the classes of the kernel and of Jackson.

# Adds the cache and its jar to the build in $work: from another entry if possible, else new ones. If java cannot create
# them, the node starts without.
add_node_cache() {
  warm_up=$work/warm-up
  if mkdir -p "$warm_up/classes" && copy_classes "$own_jar"; then
    name_node_cache
    share_node_cache || create_node_cache || rm -f "$work/$node_cache" "$work/cached.classes.jar"
  fi
  rm -rf "$warm_up"
}

# Extracts the classes to cache from jar $1. As on a class path, the first jar that has a class wins.
copy_classes() {
  run become_jdk_tool jar -xkf "$work/$1" -C "$warm_up/classes" node/ tools/jackson/ com/fasterxml/jackson/
}

# Sets $node_cache to a name that depends on everything that goes into it.
name_node_cache() {
  sum=$(
    cd "$work" || exit
    IFS=:
    {
      cksum $libraries "$java_home/release" "$root"/.jbang/*
      find warm-up -type f -exec cksum {} +
    } | LC_ALL=C sort | cksum
  )
  node_cache=${sum%% *}.aot
}

# Java accepts a cache for a jar in another folder if its name, size and modification time are the same.
share_node_cache() {
  for existing in "$builds"/*/"$node_cache"; do
    if is_intact "${existing%/*}"; then
      set -- "$existing" "${existing%/*}/cached.classes.jar" "$work"
      { ln "$@" || cp -p "$@"; } 2>/dev/null && return
      rm -f "$work/$node_cache" "$work/cached.classes.jar"
    fi
  done
  return 1
}

create_node_cache() {
  remaining=$libraries:
  while [ -n "$remaining" ]; do
    copy_classes "${remaining%%:*}" || return
    remaining=${remaining#*:}
  done
  run become_jdk_tool javac -proc:none -cp "$warm_up/classes" -d "$warm_up/classes" "$root/.jbang/WarmUpNode.java" &&
    run become_jdk_tool jar -cMf "$work/cached.classes.jar" -C "$warm_up/classes" . &&
    run become_warm_up_node &&
    run become_java_for_cache -XX:AOTMode=create "-XX:AOTCache=$work/$node_cache"
}

become_jdk_tool() {
  tool=$1
  shift
  exec "$java_home/bin/$tool" "-J$quick" "$@"
}

# The node reads what it writes, through a named pipe. That is in TMPDIR, because not every file system has them.
become_warm_up_node() {
  pipe=$(mktemp -u) && mkfifo -m 600 "$pipe" || exit
  exec <>"$pipe" >&0
  rm "$pipe"
  echo '{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}'
  become_java_for_cache -XX:AOTMode=record warmup.WarmUpNode
}

# The cache is shared, so it must not depend on the options that the user happens to have set.
become_java_for_cache() {
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  exec "$java_home/bin/java" "@$root/.jbang/node.options" "@$root/.jbang/memory.options" $(options_for_jdk) \
    "-XX:AOTConfiguration=$warm_up/recording" -cp "$work/cached.classes.jar" "$@"
}
