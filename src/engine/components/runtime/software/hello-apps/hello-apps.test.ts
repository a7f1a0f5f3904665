import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../../model/api/generated/types.ts';
import { build } from '../../../../testing/builds.ts';
import { typist } from '../../../../testing/typist.ts';

const { cluster, run } = typist();
run('kubectl run client --image nginx; kubectl wait --for condition=Ready pod/client');
let pods = 0;

/** Builds an image, and starts a pod of it. */
function start(files: Record<string, string>, flags = '') {
  const name = `app-${++pods}`;
  const { output } = build(cluster, files, `-t ${name}:1`);
  run(`kind load docker-image ${name}:1; kubectl run ${name} --image ${name}:1 --restart Never ${flags}`);
  cluster.advance(4_000);
  const { status } = cluster.get('Pod', 'default', name) as Pod;
  return {
    name,
    output,
    state: JSON.stringify(status?.containerStatuses?.[0]?.state),
    log: () => cluster.logs('default', name),
    get: (rest: string) => run(`kubectl exec client -- curl -s ${status?.podIP}:${rest}`),
  };
}

describe('a Go app', () => {
  const MAIN = `package main

import (
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
)

var version = "dev"

type Info struct {
	Host string \`json:"host"\`
}

func setting(name, usual string) string {
	if value, ok := os.LookupEnv(name); ok {
		return value
	}
	return usual
}

func home(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path != "/" {
		http.NotFound(w, r)
		return
	}
	host, _ := os.Hostname()
	fmt.Fprintf(w, "%s {time} %s from %s\\n", setting("WORD", "Hello"), version, host)
}

func main() {
	http.HandleFunc("/", home)
	http.HandleFunc("GET /info", func(w http.ResponseWriter, _ *http.Request) {
		json.NewEncoder(w).Encode(Info{Host: os.Getenv("HOSTNAME")})
	})
	// more
	log.Println("starting")
	log.Fatal(http.ListenAndServe(setting("ADDRESS", ":8080"), nil))
}
`;
  const files = (last: string, cgo = 0, source = MAIN): Record<string, string> => ({
    'go.mod': 'module example.com/hello\n',
    'main.go': source,
    Dockerfile: `FROM golang:1.24 AS build\nWORKDIR /src\nCOPY . .\nRUN CGO_ENABLED=${cgo} go build -ldflags "-X main.version=v2"\n${last}`,
  });
  const INTO_SCRATCH = 'FROM scratch\nCOPY --from=build /src/hello /\nCMD ["/hello"]';

  it('answers as it was read, with the variables of its pod', () => {
    const { name, output, get, log } = start(files(INTO_SCRATCH), '--env WORD=Hi');
    expect(output).toContain('the address :8080 and the routes were only read from main.go');
    expect(get('8080')).toBe(`Hi {time} v2 from ${name}`);
    expect(get('8080/info')).toBe(`{"host":"${name}"}`);
    expect(get('8080/other')).toBe('404 page not found');
    expect(get('8081')).toContain('exit code 7');
    expect(log()).toMatch(/^orrery: running Go is not modelled.*\n2026\/01\/01 [\d:]+ starting\n$/);
  });

  it('is found by a shell, and is local on the loopback address', () => {
    const { name, get } = start(files('WORKDIR /\nCMD cd /src && ./hello'), '--env ADDRESS=127.0.0.1:80');
    expect(get('80')).toContain('exit code 7');
    expect(run(`kubectl exec ${name} -- curl -s localhost`)).toContain('Hello');
  });

  it.each(['scratch', 'gcr.io/distroless/static', 'alpine\nRUN apk add ca-certificates'])(
    'does not start in %j without its binary',
    (base) => {
      expect(start(files(`FROM ${base}\nCMD ["/hello"]`)).state).toContain('stat /hello: no such file or directory');
    },
  );

  it('does not start without the C library that it was linked against', () => {
    expect(start(files(INTO_SCRATCH, 1)).log()).toBe('exec /hello: no such file or directory\n');
  });

  it('needs a module, unless modules are switched off', () => {
    const building = (first: string): string =>
      build(cluster, { Dockerfile: `FROM golang\nCOPY . .\nRUN ${first}\nRUN go build`, 'main.go': MAIN }).output;
    expect(building('true')).toContain('go: go.mod file not found');
    expect(building('go env -w GO111MODULE=auto')).toContain('writing image');
  });

  it('names the line that is not understood, and offers a description that works', () => {
    const counting = 'n := 0; http.HandleFunc("/n", func(w http.ResponseWriter, r *http.Request) { n = n + 1 })';
    const partly = start(files(INTO_SCRATCH, 0, MAIN.replace('// more', counting)));
    expect(partly.get('8080/n')).toMatch(/^orrery: line 38 of main.go \(n := 0;/);
    expect(partly.get('8080')).toContain('Hello');
    const { name, output } = start(files(INTO_SCRATCH, 0, MAIN.replace('// more', 'go work()')));
    expect(output).toContain('orrery: line 38 of main.go (go work()) is not modelled');
    cluster.apply(output.slice(output.indexOf('apiVersion')).replace('last:latest', `${name}:1`));
    run(`kubectl run described --image ${name}:1; kubectl wait --for condition=Ready pod/described; sleep 1`);
    expect(run('kubectl exec described -- curl -s localhost:8080')).toBe('Hello from described');
  });
});

describe('a Python app', () => {
  const FLASK = `import os, socket
from flask import Flask, jsonify, render_template
app = Flask(__name__)

@app.route("/")
def home():
    return render_template("index.html", word=os.environ["WORD"])

@app.post("/info")
def info():
    return jsonify(z=1, host=f"{socket.gethostname()}!"), 201

if __name__ == "__main__":
    app.run(host="0.0.0.0", port=int(os.getenv("PORT", 5000)))
`.replaceAll('\n', '\r\n');
  const files = (steps: string, source = FLASK): Record<string, string> => ({
    'app.py': source,
    'templates/index.html': '<h1>{{ word }}</h1>\n',
    Dockerfile: `FROM python:3.13-slim\nWORKDIR /usr/src/app\n${steps}\nCMD ["python", "app.py"]`,
  });
  const WHOLE = 'RUN pip install flask\nCOPY . .';

  it('answers as Flask would', () => {
    const { name, output, get, log } = start(files(WHOLE), '--env WORD="a<b" --env PORT=80');
    expect(output).toContain('the address 0.0.0.0:5000 and the routes were only read from app.py');
    expect(get('80')).toBe('<h1>a&lt;b</h1>');
    expect(get('80/info -X POST')).toBe(`{"host":"${name}!","z":1}`);
    expect(get('80/info')).toContain('405 Method Not Allowed');
    expect(get('80/other')).toContain('404 Not Found');
    expect(log()).toContain('"POST /info HTTP/1.1" 201 -');
  });

  it('is served by flask only locally, and by gunicorn where that binds', () => {
    expect(start(files(WHOLE), '-- flask run').get('5000')).toContain('exit code 7');
    const { get, log } = start(files(WHOLE), '-- gunicorn --bind 0.0.0.0:8000 app:app');
    expect(get('8000')).toContain('500 Internal Server Error');
    expect(log()).toContain("KeyError: 'WORD'");
  });

  it('names a view that takes a part of its path', () => {
    const source = FLASK.replace('"/info")\r\ndef info()', '"/<name>")\r\ndef info(name)');
    expect(build(cluster, files(WHOLE, source)).output).toContain('orrery: line 10 of app.py (def info(name):)');
  });

  it('fails without its file, and without Flask', () => {
    expect(start(files('RUN pip install flask')).log()).toContain("can't open file '/usr/src/app/app.py'");
    expect(start(files('COPY . .')).log()).toContain("ModuleNotFoundError: No module named 'flask'");
  });

  it('answers with a handler of http.server', () => {
    const source = `from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path == "/health" else 404)
        self.end_headers()
        self.wfile.write(("at %s" % self.path).encode())
try:
    HTTPServer(("", 8000), Handler).serve_forever()
except KeyboardInterrupt:
    pass
`;
    const { get } = start(files('COPY . .', source));
    expect(get('8000/health -w " %{http_code}"')).toBe('at /health 200');
    expect(get('8000/other -w " %{http_code}"')).toBe('at /other 404');
  });

  it.each(['import redis', 'def f(): return f()\nflask.Flask(f())', `x = ${'('.repeat(5000)}`, 'x = "unclosed'])(
    'names what is not understood: %#',
    (source) => {
      const { output } = build(cluster, files(WHOLE, `import flask\n${source}\nflask.Flask(__name__).run()\n`));
      expect(output).toContain('orrery: line 2 of app.py');
    },
  );
});
