# Reads the JBang directives of a Java file. Sourced by ../jbang, whose functions and variables it uses.

newline='
'
byte_order_mark=$(printf '\357\273\277')

# Sets $source to the absolute path of Java file $1, $directives to its JBang directives, and $is_node if the file
# lists the node library among its sources, or imports it without listing anything.
read_script() {
  case $1 in
    /*) source=$1 ;;
    *) source=./$1 ;;
  esac
  source=$(cd -P "${source%/*}/" 2>/dev/null && printf '%s' "${PWD%/}")/${source##*/}
  directives=$newline$(LC_ALL=C sed -n -e "1s/^$byte_order_mark//" -e '/^\/\/[A-Z]/!d' \
    -e 's|[[:blank:]]//[[:blank:]].*||' -e 's/[[:blank:]][[:blank:]]*/ /' -e p "$source" 2>/dev/null)
  case $directives in
    *'${part.'*) is_node='' ;; # see parts.sh
    *"$newline//SOURCES "*shared/node/*) is_node=yes ;;
    *) is_node='' ;;
  esac
  if names_no_sources && LC_ALL=C grep -qE "^($byte_order_mark)?import node\\." "$source" 2>/dev/null; then
    is_node=yes
  fi
}

# Succeeds if the directives name nothing that could hold the node library: no source, and no library but Jackson.
names_no_sources() {
  case $directives in
    *"$newline//SOURCES "*) return 1 ;;
  esac
  ! printf '%s\n' "$directives" | grep '^//DEPS ' | grep -qv ':jackson-databind:'
}

# Succeeds if the build cache can run $source. The cache holds plain class paths for one JDK, so JBang itself has to
# run modules, agents, files that ask for another JDK, and files whose directives depend on a ${property}.
is_cacheable() {
  case ${source##*/} in
    *:* | .*) return 1 ;;
  esac
  case $directives in
    *"$newline//MODULE"* | *"$newline//JAVAAGENT"* | *"$newline//CDS"* | *'${'*) return 1 ;;
    *"$newline//JAVA "*) version=${directives#*"$newline//JAVA "} ;;
    *) return 0 ;;
  esac
  version=${version%%[!0-9+]*}
  case $version in
    [0-9]+ | [0-9][0-9]+) [ "${version%+}" -le "$needed" ] ;;
    *) [ "$version" = "$needed" ] ;;
  esac
}

# Prints the checksum and path of $source and of every local file that it reaches through //SOURCES, //FILES and
# //DEPS. The search is breadth first, so it starts a few processes per level instead of per file.
checksum_sources() (
  export LC_ALL=C
  IFS=$newline
  followed=$newline
  set -f -- "$source"
  while [ $# -gt 0 ]; do
    cksum "$@"
    files=''
    # With /dev/null as a second file, grep always prints PATH:LINE.
    for match in $(grep -E "^($byte_order_mark)?//(SOURCES|FILES|DEPS)[$blanks]" /dev/null "$@"); do
      case $match in
        *":$byte_order_mark//"*) match=${match%%":$byte_order_mark//"*}://${match#*":$byte_order_mark//"} ;;
      esac
      follow_directive "${match%%://[SFD]*}" "${match#*://[SFD]*S}"
    done
    set -- $files
  done
) 2>/dev/null

# Adds to $files whatever the patterns $2, from a directive in file $1, match. Skips patterns that were followed
# before, so sources may refer to each other.
follow_directive() {
  cd -P "${1%/*}/" || return
  split_words "${2%%[$blanks]//[$blanks]*}"
  for pattern in $words; do
    case $pattern in
      *'${part.'*':java}') pattern=${pattern%'${part.'*}java ;; # see parts.sh
    esac
    pattern=${pattern#*=} # //FILES target=source
    case $pattern in
      *:*) continue ;; # a URL or Maven coordinates
      /*) base='' ;;
      *) base=$PWD/ ;;
    esac
    case $followed in
      *"$newline$base$pattern$newline"*) continue ;;
    esac
    followed=$followed$base$pattern$newline
    add_matches "$base" "$pattern"
  done
}

# What JBang accepts between two patterns, and the carriage return of a CRLF line ending.
separators=$(printf ' ,;\t\r')
blanks=$(printf ' \t')

# Sets $words to the words of $1, one per line. Quotes keep a word together, as in bench.source.ScriptHeader.
split_words() {
  case $1 in
    *[\"\']*)
      words=$(printf '%s\n' "$1" | grep -oE "[^$separators\"'][^$separators]*|\"[^\"]*\"|'[^']*'" |
        sed "s/^[\"']\\(.*\\).\$/\\1/") ;;
    *)
      IFS=$separators
      set -- $1
      IFS=$newline
      words="$*" ;;
  esac
}

# Adds to $files the matches of glob pattern $2 in folder $1. Ignores hidden files, such as an editor's swap files.
add_matches() {
  case $2 in
    *'**'*)
      start=$1${2%%'**'*}
      case $2 in *'**/'*) depth=2 ;; *) depth=1 ;; esac # for JBang, **/ stands for at least one folder
      files=$files$newline$(find -L "${start%/*}/" -mindepth "$depth" -type f -name "${2##*/}" ! -name '.*')
      return ;;
  esac
  set +f
  for path in "$1"$2; do
    if [ -d "$path" ]; then
      path=$(find -L "$path" -type f ! -name '.*')
    fi
    files=$files$newline$path
  done
  set -f
}

# On a USB drive or in a tar file, macOS keeps the Finder's data about Node.java in ._Node.java, which JBang's
# wildcards would compile. Removes such files beside the sources, if they begin with AppleDouble's magic number.
remove_sidecars() {
  magic=$(printf '\000\005\026\007' | cksum)
  folders=$(printf '%s\n' "$source_sums" | sed -e 's/^[0-9]* [0-9]* //' -e 's|/[^/]*$||' | sort -u)
  removed=$(printf '%s\n' "$folders" | while IFS= read -r folder; do
    for sidecar in "$folder"/._*.java; do
      if [ -f "$sidecar" ] && [ "$(head -c 4 "$sidecar" | cksum)" = "$magic" ]; then
        rm -f "$sidecar" && printf '%s\n' "$sidecar"
      fi
    done
  done)
  [ -z "$removed" ] || say "removed macOS metadata files that are named like sources, such as ${removed%%"$newline"*}"
}
