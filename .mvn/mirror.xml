<?xml version="1.0" encoding="UTF-8"?>
<!-- An Ant task that gives one folder the contents of another. Unchanged files keep their modification time, so the
     start-up caches stay valid. Changed files are deleted first, because a running JVM may have them open. -->
<antlib>
  <macrodef name="mirror">
    <attribute name="from"/>
    <attribute name="to"/>
    <attribute name="excludes" default=""/>
    <sequential>
      <delete>
        <fileset dir="@{to}" excludes="@{excludes}" erroronmissingdir="false">
          <different targetdir="@{from}"/>
        </fileset>
      </delete>
      <copy todir="@{to}">
        <fileset dir="@{from}">
          <present present="srconly" targetdir="@{to}"/>
        </fileset>
      </copy>
    </sequential>
  </macrodef>
</antlib>
