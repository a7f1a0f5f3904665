import { Failure } from '../../../../os/shell/failure.ts';
import type { Directive } from '../nginx-config.ts';

/** The directives that nginx 1.22 accepted when each was tried, and those of later versions. */
const NAMES = new Set(
  `absolute_redirect accept_mutex access_log add_after_body add_before_body add_header add_header_inherit add_trailer
add_trailer_inherit aio alias allow ancient_browser ancient_browser_value autoindex break charset
chunked_transfer_encoding connection_pool_size create_full_put_path daemon default_type deny directio
disable_symlinks early_hints empty_gif env epoll_events error_log error_page etag events expires flv geo gunzip
gzip hash http http2 http3 if if_modified_since ignore_invalid_headers include index internal ip_hash keepalive
large_client_header_buffers least_conn least_time listen load_module location lock_file mail map master_process
max_errors max_headers max_ranges merge_slashes min_delete_depth mirror modern_browser modern_browser_value mp4
msie_padding msie_refresh multi_accept ntlm open_log_file_cache output_buffers override_charset pass pcre_jit perl
pid port_in_redirect post_action postpone_gzipping postpone_output protocol queue random random_index read_ahead
recursive_error_pages request_pool_size reset_timedout_connection resolver return rewrite rewrite_log root satisfy
secure_link sendfile server server_name server_names_hash_bucket_size server_names_hash_max_size server_tokens set
set_real_ip_from slice source_charset split_clients ssi ssl starttls state sticky stream stub_status sub_filter
subrequest_output_buffer_size tcp_nodelay tcp_nopush thread_pool timeout timer_resolution try_files types
underscores_in_headers uninitialized_variable_warn upstream use user userid valid_referers working_directory
xclient zone`.split(/\s/),
);
/** Any name that begins like the directives of these modules is accepted. */
const FAMILIES = new Set(
  `proxy fastcgi uwsgi scgi grpc memcached ssl gzip limit client auth http2 http3 quic worker open sub ssi secure userid
dav mp4 keepalive real lingering autoindex types server map variables referer addition gunzip mirror directio aio
sendfile send debug accept resolver preread charset log smtp imap pop3`.split(/\s/),
);
/** These blocks hold data. */
const TABLES = /^(types|map|geo|split_clients|charset_map)$/;
const WITH_ONE_ARGUMENT = /^(root|alias|proxy_pass|fastcgi_pass|ssl_certificate|ssl_certificate_key|default_type)$/;
const LISTEN_WORDS = /=|^(default|default_server|ssl|http2|quic|proxy_protocol|deferred|bind|reuseport|udp|multipath)$/;

/** Finds a typo, and the usual results of a missing semicolon. A module that is loaded may have any directive. */
export function checkDirectives(block: readonly Directive[], hasModules: boolean): void {
  for (const { name, args, block: inner, at } of block) {
    if (!hasModules && !NAMES.has(name) && !(name.includes('_') && FAMILIES.has(name.split('_')[0] as string)))
      throw new Failure(`unknown directive "${name}" in ${at}`);
    if (WITH_ONE_ARGUMENT.test(name) && args.length !== 1)
      throw new Failure(`invalid number of arguments in "${name}" directive in ${at}`);
    const stray = name === 'listen' && args.slice(1).find((word) => !LISTEN_WORDS.test(word));
    if (stray) throw new Failure(`invalid parameter "${stray}" in ${at}`);
    if (!TABLES.test(name)) checkDirectives(inner, hasModules);
  }
}
