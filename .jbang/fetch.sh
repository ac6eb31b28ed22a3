# What the launcher fetches the first time, each thing once. Sourced by ../jbang, whose functions and variables it uses.

releases=${JBANG_RELEASES:-https://github.com/jbangdev/jbang/releases/download}
copy_plugin=org.apache.maven.plugins:maven-dependency-plugin:3.11.0
# The plugin's libraries for its other goals. Without what they depend on, Maven downloads fewer POMs.
unused_by_copy='org.apache.maven.reporting:maven-reporting-impl:4.0.0
org.apache.maven.shared:maven-artifact-transfer:0.13.1
org.apache.maven.shared:maven-dependency-analyzer:1.16.0
org.apache.velocity.tools:velocity-tools-generic:3.1'

# With an older JDK, which is enough for JBang itself, JBang can fetch a newer one.
fetch_jdk() {
  how="JDK $needed or newer is needed:
  Debian, Ubuntu   apt install openjdk-25-jdk
  macOS            brew install openjdk
  Windows          winget install EclipseAdoptium.Temurin.25.JDK
  elsewhere        https://adoptium.net, and set JAVA_HOME to where you unpacked it"
  [ -n "$older" ] || fail "found no JDK in JAVA_HOME, on PATH or in the usual places. $how"
  [ -z "$is_archive" ] || fail "found only JDK $older_release, in $older. $how"
  java_home=$older
  suggest_building_first
  find_jbang
  mkdir -p "${cache%/*}" 2>/dev/null
  with_lock "${cache%/*}" "fetches a JDK" install_jdk
}

# Runs with the lock held, so another launcher may have installed the JDK in the meantime.
install_jdk() {
  if find_jdk; then
    return
  fi
  say "found only JDK $older_release, in $older; JBang fetches JDK $needed"
  java_home=$older
  make_work "$cache"
  run become_jbang jdk install "$needed"
  reason=$(plain_log | sed -n 's/^\[jbang\] *\[ERROR\] *//p' | head -n 1)
  rm -rf "$work"
  find_jdk ||
    fail "found only JDK $older_release, in $older, and JBang fetched no newer one: ${reason:-no reason given}
$how"
}

# Makes sure that the pinned JBang is in $cache.
fetch_jbang() {
  suggest_building_first
  mkdir -p "${cache%/*}" 2>/dev/null
  with_lock "${cache%/*}" "fetches JBang" install_jbang
}

# Runs with the lock held, so another launcher may have installed JBang in the meantime.
install_jbang() {
  if [ -d "$cache" ]; then
    return
  fi
  make_work "$cache"
  mkdir "$work/lib"
  say "fetching JBang, once, into $cache"
  if command -v mvn >/dev/null; then with_maven; else with_archive; fi
  publish "$work/lib" "$cache"
}

# Prints each line GROUP:ARTIFACT:VERSION of stdin as an XML element named $1, which also contains $2.
as_elements() {
  coordinates='<groupId>\1</groupId><artifactId>\2</artifactId><version>\3</version>'
  sed -n "s|\(.*\):\(.*\):\(.*\)|<$1>$coordinates${2:-}</$1>|p"
}

with_maven() {
  exclude_all='<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>'
  cat >"$work/pom.xml" 2>/dev/null <<POM || no_space
<project>
  <modelVersion>4.0.0</modelVersion><groupId>jbang</groupId><artifactId>jbang</artifactId><version>1</version>
  <packaging>pom</packaging>
  <build><plugins><plugin>
    <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
    <dependencies>
$(echo "$unused_by_copy" | as_elements dependency "$exclude_all")
    </dependencies>
    <configuration><artifactItems>
$(sed -n 's/^[0-9a-f]*  //p' "$checksums" | as_elements artifactItem)
    </artifactItems></configuration>
  </plugin></plugins></build>
</project>
POM
  set -- mvn -B -U -Dstyle.color=never -f "$work/pom.xml" "$copy_plugin:copy" "-DoutputDirectory=$work/lib"
  # Java takes the home from the password file; the user's word for it is HOME.
  set -- env JDK_JAVA_OPTIONS="$(proxy_options) ${JDK_JAVA_OPTIONS:-} $quick \"-Duser.home=$user\"" "$@"
  # It runs on the user's Java, unless there is none.
  if [ -n "${JAVA_HOME:-}" ]; then [ -x "$JAVA_HOME/bin/java" ]; else command -v java >/dev/null; fi ||
    set -- env JAVA_HOME="$java_home" "$@"
  while :; do
    # Two Mavens that begin with the same empty repository can be in each other's way, hence a second try. Its log
    # names every library that Maven loads.
    run "$@" -q || run "$@" -X
    remove_login_pages "$work/log" "$checksums" || break
    rm -f "$work"/lib/*
  done
  if [ "$code" -ne 0 ]; then
    [ -z "$(plain_log | sed -n '/No space left on device/p')" ] || no_space
    refuse_unwritable_repository
    reason=$(plain_log | sed -n -e 's/ -> \[Help.*//' -e 's/^\[ERROR\] \(.*\(Could not transfer\)\)*/\2/p' | head -n 1)
    fail "Maven could not fetch JBang: ${reason:-$(plain_log | grep -v '^.DEBUG' | tail)}
Check the network, and the mirrors and proxies in Maven's settings.xml; or install JBang: https://www.jbang.dev${how:+
$how}"
  fi
  sed -n 's/^\([0-9a-f]*\)  .*:\(.*\):\(.*\)/\1 \2-\3.jar/p' "$checksums" >"$work/sums"
  in_maven="Maven's local repository"
  while read -r sum jar; do check_sum "$work/lib/$jar" "$sum"; done <"$work/sums"
}

no_space() {
  fail "no space is left on the disk for JBang.
Make room for Maven in $user/.m2, and in ${cache%/*}."
}

with_archive() {
  sum=$(sed -n "s/  $archive\$//p" "$checksums")
  version=${archive#jbang-}
  url=$releases/v${version%.zip}/$archive
  if command -v curl >/dev/null; then
    set -- curl -fsSL --connect-timeout 30 --speed-time 60 --speed-limit 1 -o "$work/$archive" "$url"
  elif command -v wget >/dev/null; then
    set -- wget -nv -t 1 -T 60 -O "$work/$archive" "$url"
  else
    fail "found no JBang, and none of Maven, curl and wget to fetch it with. Install one of the four."
  fi
  run "$@" || fail "could not download $url: $(sed '/^$/d' "$work/log" | tail -n 1)
Check the network and https_proxy; or install Maven, or JBang: https://www.jbang.dev${how:+
$how}"
  check_sum "$work/$archive" "$sum"
  (cd "$work" && "$java_home/bin/jar" xf "$archive" && mv "${archive%.zip}/bin/jbang.jar" lib) ||
    fail "cannot unpack $archive in ${work%/*}. Is the disk full?"
}

# Ends this script unless file $1 has the SHA-256 $2.
check_sum() {
  [ -f "$1" ] || fail "${1##*/} did not arrive. Try again."
  if command -v sha256sum >/dev/null; then found=$(sha256sum <"$1"); else found=$(shasum -a 256 <"$1"); fi
  [ "${found%% *}" = "$2" ] || fail "${1##*/} has the wrong SHA-256, so nothing was installed.
  expected $2
  found    ${found%% *}
It was changed on its way here: ask who runs your mirror or proxy.${in_maven:+ Then delete it from $in_maven.}"
}
