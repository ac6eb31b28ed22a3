@echo off
rem Forwards to the launcher of the course, so that jbang.cmd works in this workspace. `jbang start` writes this file.
setlocal DisableDelayedExpansion
set "COURSE="
if exist "%~dp0.workshop\course" set /p COURSE=<"%~dp0.workshop\course"
if not defined COURSE goto lost
set "COURSE=%COURSE:/=\%"
if "%COURSE:~0,2%" == ".." set "COURSE=%~dp0%COURSE%"
if not exist "%COURSE%\jbang.cmd" goto lost
set "GOSSIP_GLOMERS_WORKSPACE=%~dp0."
"%COURSE%\jbang.cmd" %*

:lost
echo jbang: this workspace cannot find the course. Was either one moved? 1>&2
echo To reconnect them, change to the course's folder and run this. It keeps your files and your progress. 1>&2
echo     jbang.cmd start "%~dp0." 1>&2
exit /b 69
