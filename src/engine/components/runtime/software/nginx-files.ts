const WELCOME = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, the nginx web server is successfully installed and
working. Further configuration is required.</p>

<p>For online documentation and support please refer to
<a href="http://nginx.org/">nginx.org</a>.<br/>
Commercial support is available at
<a href="http://nginx.com/">nginx.com</a>.</p>

<p><em>Thank you for using nginx.</em></p>
</body>
</html>
`;

/** The files of an image of nginx that people read and replace. One that is not root keeps its own in /tmp. */
export const nginxFiles = (port: number, isRoot: boolean): Record<string, string> => ({
  '/docker-entrypoint.sh': '',
  '/docker-entrypoint.d/': '',
  '/var/cache/nginx/': '',
  '/var/log/nginx/': '',
  '/usr/share/nginx/html/index.html': WELCOME,
  '/usr/share/nginx/html/50x.html': '<h1>An error occurred.</h1>\n',
  '/etc/nginx/nginx.conf': `worker_processes  auto;
pid        ${isRoot ? '/run' : '/tmp'}/nginx.pid;

events {
    worker_connections  1024;
}

http {${isRoot ? '' : '\n    client_body_temp_path /tmp/client_temp;'}
    include /etc/nginx/conf.d/*.conf;
}
`,
  '/etc/nginx/conf.d/default.conf': `server {
    listen       ${port};
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }
}
`,
});
