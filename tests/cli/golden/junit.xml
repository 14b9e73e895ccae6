<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="shop" tests="8" failures="2" errors="0" time="35.000">
  <testsuite name="shop" tests="8" failures="2" errors="0" time="35.000" skipped="1" timestamp="2026-05-07T23:20:00">
    <properties>
      <property name="game_day" value="gd-1"/>
      <property name="deployment" value="staging"/>
      <property name="objectives" value="missed"/>
      <property name="prediction" value="met"/>
      <property name="answer" value="fails"/>
    </properties>
    <testcase classname="shop.system" name="holds" time="0">
      <failure type="system" message="buy down 15 s (limit 2 s).">buy down 15 s (limit 2 s).</failure>
    </testcase>
    <testcase classname="shop.objectives" name="rto of buy" time="0">
      <failure type="objectives" message="rto of buy: longest_outage of 15 s, must be at most 2 s">rto of buy: longest_outage of 15 s, must be at most 2 s</failure>
    </testcase>
    <testcase classname="shop.objectives" name="comes-back" time="0">
      <system-out>comes-back: outage of 15 s, must be at most 30 s</system-out>
    </testcase>
    <testcase classname="shop.objectives" name="rpo of buy" time="0">
      <skipped message="rpo of buy: probes cannot observe it"/>
    </testcase>
    <testcase classname="shop.prediction" name="buy" time="0">
      <system-out>buy: outage of 15 s, predicted 15 s; buy: median response time rose by 0 s, predicted 0 s; buy: p95 response time rose by 0 s, predicted 0 s</system-out>
    </testcase>
    <testcase classname="shop.exercised" name="trouble" time="0">
      <system-out>'trouble' touched 120 packets</system-out>
    </testcase>
    <testcase classname="shop.game-day" name="ran to its end" time="0">
      <system-out>missed</system-out>
    </testcase>
    <testcase classname="shop.game-day" name="reverted" time="0"/>
    <system-out>warning: not tested: rpo of buy: probes cannot observe it
</system-out>
  </testsuite>
</testsuites>
