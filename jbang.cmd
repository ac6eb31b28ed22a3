@echo off
rem The launcher for Windows. It keeps the contract of the shell script `jbang` beside it, see there, but for one thing:
rem it has JBang look at the sources on every start, which costs a second. Keeping builds would double its size.
rem
rem .jbang\setup.ps1 finds or fetches a JDK and JBang, and answers with lines of the form NAME=value. Its standard input
rem is not ours, which a node's messages may wait in.
setlocal DisableDelayedExpansion
for %%n in (READY ALIAS MISTYPED INSTALLED CLASS_PATH PROPERTIES PREFIX) do set "%%n="
rem With the module path of PowerShell 7, Windows PowerShell cannot load its own commands, such as Get-FileHash.
set "PSModulePath="
set "FIRST=%~1"
set "ASKED=%~1 %~2 %~3"
for /f "tokens=1* delims==" %%n in ('powershell -NoProfile -ExecutionPolicy Bypass -File "%~dp0.jbang\setup.ps1" ^<nul') do (
  if "%%n" == "LINE" (echo %%o) else set "%%n=%%o"
)
if not defined READY exit /b 69
if "%READY%" == "listed" exit /b 0
if "%READY%" == "archive" goto archive
if "%READY%" == "help" goto help

rem An alias of this repository means the same in every folder.
if defined ALIAS set PREFIX=run "-R=-Dbench.root=%~dp0." --catalog "%~dp0jbang-catalog.json"
rem For a mistyped verb or stage the bench suggests the right one.
if defined MISTYPED set PREFIX=run "-R=-Dbench.root=%~dp0." "%~dp0shared\cli\Bench.java"
if defined INSTALLED goto installed

set "JBANG_RUNTIME_SHELL=cmd"
set "JBANG_NO_VERSION_CHECK=true"
set "OUTPUT=%TEMP%\jbang-%RANDOM%%RANDOM%.txt"
set JBANG="%JAVA_HOME%\bin\java.exe" -XX:TieredStopAtLevel=1 %PROPERTIES% -cp "%CLASS_PATH%" dev.jbang.Main
%JBANG% %PREFIX% %* >"%OUTPUT%"
set "CODE=%ERRORLEVEL%"
if not %CODE% == 255 (
  type "%OUTPUT%"
  del "%OUTPUT%"
  rem The bench exits with 1 when a stage fails, so a JBang that cannot build it must not.
  if defined PREFIX if not %CODE% == 0 exit /b 69
  exit /b %CODE%
)
rem JBang exits with 255 to have a command line run in its place.
for /f "usebackq delims=" %%l in ("%OUTPUT%") do set "OUTPUT_LINE=%%l"
del "%OUTPUT%"
%OUTPUT_LINE%
exit /b %ERRORLEVEL%

:help
call "%~f0" %2 --help
exit /b %ERRORLEVEL%

:archive
rem The offline archive has no JBang, and its judge is already compiled.
"%JAVA_HOME%\bin\java.exe" "-Dbench.root=%~dp0." -cp "%~dp0lib\*" "@%~dp0lib\judge.args" %*
exit /b %ERRORLEVEL%

:installed
call "%INSTALLED%" %PREFIX% %*
exit /b %ERRORLEVEL%
