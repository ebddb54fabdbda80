import { render } from '@testing-library/react'
import { expect, it } from 'vitest'
import Markdown from './markdown'

const html = (text: string) => render(<Markdown text={text} />).container.firstElementChild?.innerHTML

it.each([
  [
    '# Title\n\n*a* **b** `c<d>` &amp;',
    '<h3>Title</h3><p><em>a</em> <strong>b</strong> <code>c&lt;d&gt;</code> &amp;</p>',
  ],
  ['3. a\n4. b', '<ol start="3"><li>a</li><li>b</li></ol>'],
  ['```html\n<script>\n```', '<pre><code>&lt;script&gt;\n</code></pre>'],
  [
    'a | b\n:-: | -\n1 | 2',
    '<table><thead><tr><th>a</th><th>b</th></tr></thead><tbody><tr><td>1</td><td>2</td></tr></tbody></table>',
  ],
  [
    '[a](https://example.org)',
    '<p><a href="https://example.org" title="https://example.org" target="_blank" rel="noopener noreferrer nofollow">a</a></p>',
  ],
  ['<script>alert(1)</script>\n\n<img src="https://example.org/a.png">', ''],
  ['a <b onclick="alert(1)">b</b>', '<p>a b</p>'],
  [
    '<details>\n<summary>Upgrading</summary>\nBack up <b>first</b>:\nC:\\* &amp; &lt;b&gt;\n</details>',
    '<p>Upgrading<br>Back up first: C:\\* &amp; &lt;b&gt;</p>',
  ],
  ['<table>\n<tr><td>a</td><td title="a > b">b</td></tr>\n<tr><td>c</td></tr>\n</table>', '<p>a | b<br>c</p>'],
  ['one<br>two<BR/>three', '<p>one<br>two<br>three</p>'],
  ['<p><img alt="Logo" src="https://example.org/a.png"><!-- a > b --></p>', '<p>Logo</p>'],
  ['<pre>\na\n  b\n</pre>', '<pre>a\n  b</pre>'],
  ['helm install <release-name> <chart>', '<p>helm install &lt;release-name&gt; &lt;chart&gt;</p>'],
  ['![logo](https://example.org/a.png)', '<p>logo</p>'],
  ['[a](/api/portal/me) [b](//example.org) [c](data:image/png;base64,AA)', '<p>a b c</p>'],
  ['[a](javascript:alert(1))', '<p>[a](javascript:alert(1))</p>'],
  ['a\u202eb', '<p>a\ufffdb</p>'],
])('renders %j', (text, want) => {
  expect(html(text)).toBe(want)
})
