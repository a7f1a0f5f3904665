import { onceForEach } from '../../../model/once-for-each.ts';
import type { Mount } from '../../os/cri/messages.ts';
import { isTool } from '../../os/shell/builtins.ts';
import { directories, type Tree, treeOf } from '../../os/shell/disk.ts';
import { CONNECT } from '../../os/shell/network.ts';
import { accountFiles, osRelease } from '../../os/shell/operating-systems.ts';
import { matchesPattern } from '../../os/shell/regex.ts';
import { isShell } from '../../os/shell/shells.ts';
import { baseName, wordsOf } from '../../os/shell/tools/io.ts';
import { runnerTools } from '../../os/shell/tools/runners.ts';
import type { Image } from './image.ts';

const COMMON = `
[ [[ : sh awk base64 basename break cat chgrp chmod chown chroot clear cksum cmp comm continue cp cut date dd df
diff dirname disown dmesg du echo egrep env expand expr factor fallocate false fgrep find flock fold getopt grep
groups gunzip gzip hash head hostname id install kill let link ln logger ls md5sum mkdir mkfifo mknod mktemp more
mount mountpoint mv nice nl nohup nproc nsenter od paste pidof printenv printf pwd read readlink realpath renice rev
rm rmdir sed seq setsid sha1sum sha256sum sha512sum shopt shred shuf sleep sort split stat stty su sync tac tail tar
tee test time timeout touch tr true truncate tty ulimit umask umount uname uniq unlink unshare wc which whoami xargs
yes zcat`;
const BUSYBOX = `${COMMON}
addgroup adduser arp arping ash bc bunzip2 busybox bzip2 cal crond crontab dc dos2unix free fuser hexdump ifconfig
inotifyd ip killall less lsmod lsof modprobe nc netstat nslookup pgrep ping pkill ps pstree route strings sysctl top
traceroute tree unzip uptime usleep vi watch wget xxd xz`;

/** The programs of the systems that images are built on. */
const SYSTEMS = {
  busybox: new Set(wordsOf(`${BUSYBOX} httpd telnet`)),
  alpine: new Set(wordsOf(`${BUSYBOX} apk getent`)),
  debian: new Set(
    wordsOf(`${COMMON} ${CONNECT} apt apt-get bash dash dpkg getent groupadd perl runuser stdbuf useradd usermod`),
  ),
};

/** Whether it is the program that the image is for. */
export function isOwn(image: Image, name: string): boolean {
  const { programs, entrypoint, cmd } = image.base ?? image;
  return (
    !isShell(name) &&
    (programs.includes(name) || [entrypoint[0], cmd[0]].some((path) => path && baseName(path) === name))
  );
}

/** Whether it is one of the small programs that many images have. */
export const isUtility = (name: string): boolean =>
  SYSTEMS.busybox.has(name) || SYSTEMS.debian.has(name) || name === 'curl';

/** Whether it is a program that at most shares its name with a tool, as `/opt/cni/bin/install` in an undescribed image does. */
export function isNamesake({ known, tools }: Image, path: string): boolean {
  // It is loaded with the terminal, and only for the images that are known to have it.
  if (baseName(path) === 'kubectl') return !tools.includes('kubectl');
  return (
    !known &&
    !isShell(path) &&
    !Object.hasOwn(runnerTools, baseName(path)) &&
    isTool(path) &&
    !/^((\/usr(\/local)?)?\/s?bin\/|\/busybox\/)?[^/]+$/.test(path)
  );
}

/** Whether the image can have this program. Of many images that is not known, and they may have any. */
export function canHave(image: Image, path: string): boolean {
  const name = baseName(path);
  if (name === '' || /^-|\s/.test(path)) return false;
  // Outside the directories of programs, a built image has only the files that are known.
  if (image.base && /^(?!.*bin\/).*\//.test(path)) return isOwn(image, name) && !image.layers?.rows.has(path);
  if (isOwn(image, name) || image.tools.some((pattern) => matchesPattern(name, pattern))) return true;
  if (!image.hasShell) return !image.known && !isUtility(name);
  return image.system === undefined || (SYSTEMS[image.system].has(name) && /^((\/usr)?\/s?bin\/)?[^/]+$/.test(path));
}

const DIRECTORIES = 'bin dev/shm etc home lib lib64 proc root sys tmp usr/bin usr/sbin var/www';
const FROM_KUBELET = ['/etc/hostname', '/etc/hosts', '/etc/resolv.conf'];
const IN_SHELL = /^(break|continue|disown|hash|let|read|shopt|ulimit|umask)$/;
const MORE_DIRECTORIES = 'media mnt opt run sbin srv usr/local/bin usr/share var/lib var/log var/tmp';
const APK_FILES = {
  ...directories('etc/apk/keys var/cache/apk'),
  '/etc/apk/arch': 'x86_64\n',
  '/etc/apk/repositories': '',
  '/etc/apk/world': '',
};

/** What is known of an image's files. */
export const imageTree = onceForEach((image: Image): Tree => {
  if (image.layers) return image.layers.tree;
  if (image.isArtifact) return treeOf(image.files);
  const { system = 'debian', files } = image;
  const programs =
    image.system && image.hasShell
      ? [...SYSTEMS[system]].filter((name) => /^[a-z]/.test(name) && !IN_SHELL.test(name))
      : [];
  return treeOf({
    ...directories(
      `${DIRECTORIES} ${system === 'busybox' ? '' : MORE_DIRECTORIES} ${system === 'debian' ? 'boot' : ''}`,
    ),
    ...Object.fromEntries([...programs.map((name) => `/bin/${name}`), ...FROM_KUBELET].map((path) => [path, ''])),
    ...accountFiles(image.accounts),
    ...(system === 'alpine' && APK_FILES),
    ...(image.system &&
      system !== 'busybox' && {
        '/etc/os-release': osRelease(image.name === 'ubuntu' ? image.name : system, image.release),
      }),
    ...files,
  });
});

/** Whether a mount puts a directory over a file of the image, or a file over a directory: a `subPath` too few, or too many. */
export function isOfAnotherType({ containerPath, files }: Mount, image: Image): boolean {
  const covered = files && image.known ? imageTree(image).get(containerPath.replace(/\/$/, '')) : undefined;
  return covered !== undefined && (typeof covered === 'string') !== (files?.[''] !== undefined);
}
