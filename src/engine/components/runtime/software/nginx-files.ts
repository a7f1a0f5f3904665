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

const OTHER_FILES =
  '/docker-entrypoint.d/10-listen-on-ipv6-by-default.sh /docker-entrypoint.d/15-local-resolvers.envsh /docker-entrypoint.d/20-envsubst-on-templates.sh /docker-entrypoint.d/30-tune-worker-processes.sh /etc/nginx/fastcgi_params /etc/nginx/modules/ /etc/nginx/scgi_params /etc/nginx/uwsgi_params /var/log/nginx/access.log /var/log/nginx/error.log';

/** The files of an image of nginx that people read and replace. One that is not root keeps its own in /tmp. */
export const nginxFiles = (port: number, isRoot: boolean): Record<string, string> => ({
  '/docker-entrypoint.sh': '',
  ...Object.fromEntries(OTHER_FILES.split(' ').map((path) => [path, ''])),
  '/etc/nginx/mime.types':
    'types {\n    text/html html htm;\n    text/css css;\n    text/plain txt;\n    application/json json;\n}\n',
  '/var/cache/nginx/': '',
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
    listen  [::]:${port};
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }
}
`,
});
