# Makes nodes start fast. Sourced by cache.sh, whose functions and variables it uses.
#
# Maelstrom gives all nodes together 10 s to answer `init`, and a node spends most of its start loading classes of the
# JDK and Jackson. A class data sharing (CDS) archive holds those classes already parsed. It leaves out the node's own
# classes, so it stays valid after an edit, and all nodes with the same libraries share it.

# Adds the archive to the build in $work: from another entry if possible, else a new one. If java cannot create an
# archive, the node starts without it.
add_class_archive() {
  [ -n "$libraries" ] || return 0
  # Java accepts an archive for jars in another folder if their names, sizes and modification times are the same.
  sum=$(
    cd "$work" || exit
    IFS=:
    TZ=UTC touch -t 202001010000 $libraries
    cksum $libraries "$java_home/release" "$root/.jbang/node.sh" | cksum
  )
  class_archive=${sum%% *}.jsa
  for existing in "$builds"/*/"$class_archive"; do
    if is_intact "${existing%/*}" && { ln "$existing" "$work" || cp "$existing" "$work"; } 2>/dev/null; then
      return
    fi
  done
  create_class_archive || rm -f "$work/$class_archive"
  rm -rf "$work/warm-up"
}

# Records the classes that an empty node loads to answer `init`, and archives them. The user's node is not run,
# because building a file must not execute it.
create_class_archive() {
  warm_up=$work/warm-up
  mkdir "$warm_up" || return
  echo 'final class EmptyNode extends node.Node { void main() { serve(); } }' >"$warm_up/EmptyNode.java"
  echo '{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}' \
    >"$warm_up/init"
  library_path=$(
    IFS=:
    for library in $libraries; do
      printf '%s:' "$work/$library"
    done
  )
  run "$java_home/bin/javac" "-J$quick" -proc:none -cp "$library_path$work/$own_jar" "$warm_up/EmptyNode.java" &&
    run become_empty_node &&
    run "$java_home/bin/java" -Xshare:dump "-XX:SharedClassListFile=$warm_up/classes" \
      "-XX:SharedArchiveFile=$work/$class_archive" -cp "${library_path%:}"
}

become_empty_node() {
  exec "$java_home/bin/java" "@$root/.jbang/node.options" "-XX:DumpLoadedClassList=$warm_up/classes" \
    -cp "$library_path$work/$own_jar:$warm_up" EmptyNode <"$warm_up/init"
}
