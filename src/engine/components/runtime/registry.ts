import { softwareOfImage } from '../../../model/apps/known-images.ts';
import { areOneTypoApart } from '../../../model/text/typos.ts';
import { wordsOf } from '../../os/shell/tools/io.ts';
import { COURSE_TAGS } from './course-images.ts';
import type { Image } from './image.ts';
import { isInventedTag } from './invented-tags.ts';

/** Docker's official images, past and present. Source: the folders of docker-library/docs. */
const OFFICIAL = new Set(
  wordsOf(`
adminer adoptopenjdk aerospike almalinux alpine alt amazoncorretto amazonlinux api-firewall arangodb archlinux
azul-zulu backdrop bash bonita buildpack-deps busybox caddy cassandra celery centos chronograf cirros clearlinux
clefos clickhouse clojure composer consul convertigo couchbase couchdb crate crux dart debian django docker
docker-dev drupal eclipse-mosquitto eclipse-temurin eggdrop elasticsearch elixir emqx erlang espocrm euleros
express-gateway fedora flink fluentd friendica fsharp gazebo gcc geonetwork ghost glassfish golang gradle groovy
haproxy haskell haxe hello-seattle hello-world hipache hitch hola-mundo httpd hylang ibm-semeru-runtimes ibmjava
influxdb iojs irssi java jenkins jetty jobber joomla jruby julia kaazing-gateway kapacitor kibana known kong krakend
lightstreamer liquibase logstash mageia mariadb matomo maven mediawiki memcached mongo mongo-express monica mono
mysql nats nats-streaming neo4j neurodebian nextcloud nginx nim node notary nuxeo odoo open-liberty openjdk opensuse
oraclelinux orientdb owncloud percona perl photon php php-zendserver phpmyadmin piwik plone postfixadmin postgres
pypy python r-base rabbitmq rails rakudo-star rapidoid redis redmine registry rethinkdb rocket.chat rockylinux ros
ruby rust sapmachine satosa sentry silverpeas sl solr sonar-scanner-cli sonarqube sourcemage spark spiped storm
swarm swift swipl teamspeak telegraf thrift tomcat tomee traefik ubuntu ubuntu-debootstrap ubuntu-upstart unit
varnish vault websphere-liberty wordpress xwiki yourls znc zookeeper`),
);

/** How people name what is meant not to be there. */
const MEANT_TO_FAIL = /does-?n[o']?t-?exist|non-?exist|not-?(exist|found|a-version)|no-?such/i;
const BAD_TAG = /^(bad|wrong|invalid|missing|typo|sometag|lastest|lates|latests|latestt|latets|latst)\b/;
/** Beginnings of the tags of official images that are no version. */
const TAG_WORDS =
  /^(latest|stable|mainline|edge|alpine|slim|bookworm|trixie|forky|bullseye|buster|jessie|stretch|jammy|noble|focal|bionic|glibc|musl|uclibc|apache|fpm|cli|php|perl|otel|lts|oracle|oraclelinux|debian|innovation|management|ubi|linux|threaded|devel|rc|beta|unstable)[\d.]*(-|$)/;
/** Their releases have names, which nobody can foresee. */
const WITH_CODE_NAMES = /^(debian|ubuntu|node|fedora|centos)$/;
/** How many minor versions beyond the newest known one are assumed to exist. */
const NEWER_MINORS = 12;

/** Whether a registry can have a repository of this short name. */
export const canBeRepository = (name: string): boolean =>
  !MEANT_TO_FAIL.test(name) && !isMisspeltCourseImage(name) && (name.includes('/') || OFFICIAL.has(name));

/** Learners have to find such a typo. Any other name under `orrery/` is an unknown image, which runs. */
const isMisspeltCourseImage = (name: string): boolean =>
  name.startsWith('orrery/') &&
  !COURSE_TAGS.has(name) &&
  [...COURSE_TAGS.keys()].some((known) => areOneTypoApart(name, known));

/** The images of the add-ons that Orrery installs, and of those that its lessons name, without a model of their own. */
const WITHOUT_MODEL = new Set(
  wordsOf(`
calico/node envoyproxy/envoy envoyproxy/gateway ghcr.io/flannel-io/flannel kubernetesui/dashboard
kubernetesui/metrics-scraper quay.io/fluentd_elasticsearch/fluentd quay.io/metallb/controller quay.io/metallb/speaker
openpolicyagent/opa quay.io/prometheus/node-exporter weaveworks/weave-kube`),
);

/** Whether Orrery knows that a repository exists, even if it cannot imitate its program. */
export const isKnownRepository = ({ name, known }: Image): boolean =>
  known || OFFICIAL.has(name) || WITHOUT_MODEL.has(name) || softwareOfImage(name) !== undefined;

/** Whether only its wording speaks against a tag. */
export const seemsInvented = ({ name }: Image, tag: string): boolean =>
  !COURSE_TAGS.has(name) && isInventedTag(tag, OFFICIAL.has(name));

/** Whether an image can have this tag, now or in some years: `redis:8.10` can be, `nginx:1.161` and `nginx:bad` cannot. */
export function canBeTag({ name, versions }: Image, tag: string): boolean {
  if (MEANT_TO_FAIL.test(tag)) return false;
  if (COURSE_TAGS.get(name)?.includes(tag) === false) return false;
  if (versions === '') return true;
  const isOfficial = OFFICIAL.has(name);
  const [, v, major, minor = 0, patch = 0] =
    /^(v?)(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:[._-].*|(?:rc|beta|a|b)\d.*)?$/.exec(tag) ?? [];
  if (major === undefined)
    return !BAD_TAG.test(tag) && (!isOfficial || WITH_CODE_NAMES.test(name) || TAG_WORDS.test(tag));
  if (/^20\d{6}$/.test(major)) return true;
  if (isOfficial && (v || /^99+$/.test(String(patch)))) return false;
  const known = versions.split(' ').map((version) => version.split('.').map(Number) as [number, number?]);
  const newest = Math.max(...known.map(([number]) => number));
  const [, newestMinor = 20] = known.find(([number]) => number === Number(major)) ?? [];
  return Number(major) <= Math.max(1, newest + Math.floor(newest / 3)) && Number(minor) <= newestMinor + NEWER_MINORS;
}
