# The browser's test is this addon's client.
echo '<h1>Callback</h1>' > callback.html
exec httpd -f -p 8080
