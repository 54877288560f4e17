<?xml version="1.0" encoding="UTF-8"?>
<!-- leading comment -->
<order id="o1" status="new">
  <name>order name</name>
  <items><item sku="a" qty="2">Apple</item><item sku="b" qty="10">Pear</item><item sku="c" qty="1">Plum</item></items>
  <people><person><name>Al</name><age>41</age></person><person><name>Bo</name><age>29</age></person></people>
  <nest><leaf n="1">one</leaf><deep><leaf n="2">two</leaf><deeper><leaf n="3">three</leaf></deeper></deep></nest>
  <mixed>one <b>two</b> three</mixed>
  <spaced>
    <a>  padded  </a>

    <b>   </b>
  </spaced>
  <cd><![CDATA[<raw> & text]]></cd>
  <ent q="a&quot;b&lt;c&#10;d&apos;">x &lt; y &amp; z &gt; &#65;&#x42;</ent>
  <cmt><!-- c1 --><?pi data?><v>1</v><!-- c2 --></cmt>
  <num><i>10</i><f>2.5</f><e/><z>0</z></num>
  <first-name>Dash</first-name><length>99</length><toString>ts</toString><text>txt</text>
  <uni>é日😀</uni>
</order>
