fn on_request(request) { deliver(request); }
