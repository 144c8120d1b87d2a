//! The line that credits a picture to its site.

use std::net::Ipv4Addr; // tidy: only parses an address

/// Names the site if readers can open it. A file's path may also contain a user name.
pub(crate) fn source_line(url: &str) -> String {
    match url.split_once("://") {
        Some(("http" | "https", site)) if !is_loopback(host(site)) => {
            format!("Quorate · {}", site.trim_end_matches('/'))
        }
        _ => "Quorate".to_owned(),
    }
}

fn host(site: &str) -> &str {
    let authority = site.split('/').next().unwrap_or(site);
    match authority.rsplit_once(':') {
        // The colons of an IPv6 address are in brackets.
        Some((host, port)) if !port.ends_with(']') => host,
        _ => authority,
    }
}

/// True if a browser-normalized host name refers to the local machine.
#[must_use]
pub fn is_loopback(host: &str) -> bool {
    let is_loopback_ip =
        host.parse().is_ok_and(|ip: Ipv4Addr| ip.is_loopback() || ip.is_unspecified());
    let top_level = host.trim_end_matches('.').rsplit('.').next();
    is_loopback_ip || matches!(top_level, Some("localhost" | "[::1]" | "[::]"))
}

#[cfg(test)]
mod tests {
    use super::source_line;

    #[test]
    fn only_a_site_on_this_computer_is_omitted() {
        for host in ["localhost", "a.localhost.", "127.1.2.3:80", "0.0.0.0", "[::1]", "[::1]:80"] {
            assert_eq!(source_line(&format!("http://{host}/a:b")), "Quorate", "{host}");
        }
        for host in ["example.org/a", "localhost.example.org", "127.example.org", "192.0.2.1:80"] {
            assert_eq!(source_line(&format!("https://{host}/")), format!("Quorate · {host}"));
        }
    }
}
