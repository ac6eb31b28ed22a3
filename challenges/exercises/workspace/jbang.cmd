@echo off
rem Forwards to the launcher of the course, so that jbang.cmd works in this workspace. `jbang start` writes this file.
setlocal DisableDelayedExpansion
set "COURSE="
rem The file is in UTF-8, but cmd reads it in the console's code page.
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set "CODE_PAGE=%%p"
chcp 65001 >nul <nul
if exist "%~dp0.workshop\course" set /p COURSE=<"%~dp0.workshop\course"
chcp %CODE_PAGE% >nul <nul
if not defined COURSE goto lost
set "COURSE=%COURSE:/=\%"
if "%COURSE:~0,2%" == ".." set "COURSE=%~dp0%COURSE%"
if not exist "%COURSE%\jbang.cmd" goto lost
set "GOSSIP_GLOMERS_WORKSPACE=%~dp0."
"%COURSE%\jbang.cmd" %*

:lost
echo jbang: these are solutions to the course "Gossip Glomers in Java", which jbang.cmd needs. 1>&2
echo @GET_THE_COURSE@ 1>&2
echo Then run this in the course's folder. It keeps the solutions and the progress. 1>&2
echo     .\jbang.cmd start "%~dp0." 1>&2
echo After that, the commands on the pages in notebook/ repeat their figures. 1>&2
exit /b 69
